package dev.detsim.junit.suite;

import dev.detsim.runner.finding.TestOutcome;
import dev.detsim.runner.finding.TestResult;
import dev.detsim.runner.jvm.launch.TestHost;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.opentest4j.TestAbortedException;

/** How a test or container ended, in JUnit's terms: the verdict of the simulation, or the result of a plain run. */
record Result(TestExecutionResult result, About about) {
    /** A class that has failed skips its later checks, which is not worth a report entry for each of its other tests. */
    static Result of(TestResult.Verdict verdict) {
        return new Result(switch (verdict.outcome()) {
            case TestOutcome.Passed _, TestOutcome.Deferred _ -> TestExecutionResult.successful();
            case TestOutcome.Aborted(Throwable reason) -> TestExecutionResult.aborted(reason);
            case TestOutcome.Failed(Throwable error) -> TestExecutionResult.failed(error);
        }, ((About) verdict.about().orElseThrow())
                .reporting(verdict.incomplete().stream().filter(_ -> verdict.source().failures() == 0)
                        .map(check -> new About.Reported(verdict.id(), Map.of(TestHost.INCOMPLETE, check.text()), 0))));
    }

    static Result ofPlainRun(@Nullable Throwable thrown, About about) {
        return new Result(thrown == null ? TestExecutionResult.successful()
                : thrown instanceof TestAbortedException ? TestExecutionResult.aborted(thrown)
                        : TestExecutionResult.failed(thrown),
                about);
    }

    static Result ofUnfinishedContainer(String name) {
        return new Result(TestExecutionResult.successful(),
                new About(new About.Names(name, name), TestDescriptor.Type.CONTAINER, Optional.empty(),
                        Optional.empty(), false, List.of()));
    }

    /** Returns the result of an engine that has failed outside all of its classes. */
    static Result ofEngine(Throwable failure) {
        return new Result(TestExecutionResult.failed(failure), ofUnfinishedContainer("engine").about());
    }

    boolean isFailed() {
        return result.getStatus() == TestExecutionResult.Status.FAILED;
    }

    boolean isAborted() {
        return result.getStatus() == TestExecutionResult.Status.ABORTED;
    }

    Optional<Throwable> thrown() {
        return result.getThrowable();
    }

    /** Returns the result of something that also ran plainly. A failure wins. */
    Result and(Result plain) {
        return plain.isFailed() && !isFailed() ? plain : this;
    }
}

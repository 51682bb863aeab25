package dev.detsim.junit.suite;

import java.util.List;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.runner.Description;
import org.junit.runner.Request;
import org.junit.runner.Runner;
import org.junit.runner.notification.Failure;
import org.junit.runner.notification.RunNotifier;
import org.junit.vintage.engine.descriptor.RunnerTestDescriptor;
import org.junit.vintage.engine.descriptor.VintageTestDescriptor;

/**
 * A class of JUnit 4 in its engine's tree. Filters see the runner that was found; the one that is executed runs the class in worlds, and
 * tells JUnit 4's listeners what happened there.
 */
final class VintageClass extends RunnerTestDescriptor {
    private final ClassRun run;
    private final Runner plain;

    VintageClass(RunnerTestDescriptor found, ClassRun run) {
        super(found.getUniqueId(), ((ClassSource) found.getSource().orElseThrow()).getJavaClass(),
                found.toRequest().getRunner(),
                found.isIgnored());
        this.run = run;
        this.plain = found.toRequest().getRunner();
        for (var test : List.copyOf(found.getChildren())) {
            found.removeChild(test);
            addChild(test);
        }
    }

    @Override
    public Runner getRunner() {
        return isIgnored() ? plain : new Told();
    }

    /** Older versions of the engine call this instead of {@link #getRunner}. */
    @Override
    public Request toRequest() {
        return Request.runner(getRunner());
    }

    private final class Told extends Runner {
        @Override
        public Description getDescription() {
            return VintageClass.this.getDescription();
        }

        @Override
        public void run(RunNotifier notifier) {
            run.run(VintageClass.this);
            if (run.isReal()) {
                plain.run(notifier);
            } else {
                tellChildren(VintageClass.this, notifier);
                run.failure().ifPresent(failure -> notifier.fireTestFailure(new Failure(getDescription(), failure)));
            }
        }
    }

    /** What failed a container comes last: it may be what came after its tests. */
    private void tellChildren(VintageTestDescriptor container, RunNotifier notifier) {
        container.getChildren().forEach(test -> tell((VintageTestDescriptor) test, notifier));
        run.dynamic(container).forEach(id -> tell(dynamic(id, container), notifier));
        run.verdict(container.getUniqueId()).ifPresent(verdict -> fail(container.getDescription(), verdict, notifier));
    }

    /** Nothing is told of what a container has failed before, as on a plain JVM. */
    private void tell(VintageTestDescriptor test, RunNotifier notifier) {
        var verdict = run.verdict(test.getUniqueId());
        var description = test.getDescription();
        if (verdict.flatMap(one -> one.about().skipped()).isPresent() && !run.hasFailureIn(test.getUniqueId())) {
            notifier.fireTestIgnored(description);
        } else if (run.hasAnyIn(test.getUniqueId())) {
            notifier.fireTestSuiteStarted(description);
            tellChildren(test, notifier);
            notifier.fireTestSuiteFinished(description);
        } else if (verdict.isPresent()) {
            notifier.fireTestStarted(description);
            fail(description, verdict.get(), notifier);
            notifier.fireTestFinished(description);
        }
    }

    private static void fail(Description test, Result verdict, RunNotifier notifier) {
        verdict.thrown().map(thrown -> new Failure(test, thrown)).ifPresent(failure -> {
            if (verdict.isAborted()) {
                notifier.fireTestAssumptionFailed(failure);
            } else {
                notifier.fireTestFailure(failure);
            }
        });
    }

    /** Some runners tell of tests that they have not announced. The engine makes the same id of this description as of theirs. */
    private VintageTestDescriptor dynamic(UniqueId id, VintageTestDescriptor container) {
        var about = run.about(id);
        var description = Description.createTestDescription(container.getDescription().getClassName(),
                about.names().display(), id.getLastSegment().getValue());
        return new VintageTestDescriptor(id, description, about.source().orElse(null));
    }
}

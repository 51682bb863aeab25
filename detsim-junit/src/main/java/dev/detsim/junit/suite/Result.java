package dev.detsim.junit.suite;

import dev.detsim.runner.verdict.TestOutcome;
import dev.detsim.runner.verdict.Verdicts;
import org.jspecify.annotations.Nullable;
import org.opentest4j.TestAbortedException;

/** How a test or container ended, in a simulation or on the plain JVM. */
record Result(TestOutcome outcome, About about) {
    static Result of(Verdicts.Verdict verdict) {
        return new Result(verdict.outcome(), (About) verdict.about());
    }

    static Result of(@Nullable Throwable thrown, About about) {
        return new Result(thrown == null ? new TestOutcome.Passed()
                : thrown instanceof TestAbortedException ? new TestOutcome.Aborted(thrown)
                        : new TestOutcome.Failed(thrown),
                about);
    }

    /** Returns the result of a container whose tests ran in two parts. A failure wins. */
    Result and(Result other) {
        return other.outcome.isFailed() && !outcome.isFailed() ? other : this;
    }
}

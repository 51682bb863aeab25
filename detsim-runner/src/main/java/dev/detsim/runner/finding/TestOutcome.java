package dev.detsim.runner.finding;

import dev.detsim.core.trace.ShownThrowable;
import java.util.Optional;
import org.opentest4j.TestAbortedException;

/** How a test ended, independent of any test framework. */
public sealed interface TestOutcome {
    /** The test passed with this seed, every check has ended, and nothing failed. Only the {@link Judge} creates a pass. */
    record Passed(long seed) implements TestOutcome {
    }

    /** There is nothing to judge here: the merge step judges a shard, and a container that no seed completed is judged by its tests. */
    record Deferred() implements TestOutcome {
    }

    /** No seed passed or failed, or the test run was canceled. */
    record Aborted(Throwable reason) implements TestOutcome {
        /** Masks the secrets in the reason. */
        @SuppressWarnings("ReferenceEquality") // An exception that needs no change is not copied.
        public Aborted {
            Throwable shown = ShownThrowable.of(reason);
            reason = shown == reason ? reason : new TestAbortedException(shown.getMessage(), shown.getCause());
        }
    }

    /** The test failed; the error contains the report. */
    record Failed(Throwable error) implements TestOutcome {
        /** Masks the secrets in the error. */
        public Failed {
            error = ShownThrowable.of(error);
        }
    }

    /** Returns whether the test failed. */
    default boolean isFailed() {
        return this instanceof Failed;
    }

    /** Returns the exception that a test framework should report; empty if the test passed. */
    default Optional<Throwable> thrown() {
        return switch (this) {
            case Passed _, Deferred _ -> Optional.empty();
            case Aborted(Throwable reason) -> Optional.of(reason);
            case Failed(Throwable error) -> Optional.of(error);
        };
    }
}

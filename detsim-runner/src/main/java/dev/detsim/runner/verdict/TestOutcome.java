package dev.detsim.runner.verdict;

import java.util.Optional;

/** How a test ended, independent of any test framework. */
public sealed interface TestOutcome {
    /** Nothing failed. */
    record Passed() implements TestOutcome {
    }

    /** An assumption failed in every seed, or the run was canceled. */
    record Aborted(Throwable reason) implements TestOutcome {
    }

    /** The test failed; the error contains the report. */
    record Failed(Throwable error) implements TestOutcome {
    }

    /** Returns whether the test failed. */
    default boolean isFailed() {
        return this instanceof Failed;
    }

    /** Returns the exception that a test framework should report; empty if the test passed. */
    default Optional<Throwable> thrown() {
        return switch (this) {
            case Passed() -> Optional.empty();
            case Aborted(Throwable reason) -> Optional.of(reason);
            case Failed(Throwable error) -> Optional.of(error);
        };
    }
}

package dev.detsim.runner.output;

import dev.detsim.core.trace.CauseChain;
import dev.detsim.runner.sweep.FailureKind;
import java.util.Comparator;
import java.util.Locale;
import java.util.stream.Stream;

/** The categories of the flaky-test table, from the most specific to the least. */
public enum FailureCategory {
    /** Threads wait for each other. */
    DEADLOCK,
    /** Something took too long. */
    TIMEOUT,
    /** Another thread threw an exception, or a thread was left running. */
    THREAD,
    /** An assertion failed. */
    ASSERTION,
    /** Anything else. */
    EXCEPTION;

    /** Returns the most specific category of an exception and its causes. */
    public static FailureCategory of(Throwable failure) {
        return CauseChain.of(failure)
                .map(FailureCategory::withoutCauses).min(Comparator.naturalOrder()).orElseThrow();
    }

    private static FailureCategory withoutCauses(Throwable failure) {
        return switch (FailureKind.of(failure)) {
            case DEADLOCK -> DEADLOCK;
            case TIME_LIMIT, TIMEOUT -> TIMEOUT;
            case UNCAUGHT, LEAKED_THREADS -> THREAD;
            case SYMPTOM -> EXCEPTION;
            case ASSERTION -> isJUnitTimeout(failure) ? TIMEOUT : ASSERTION;
            case EXCEPTION -> isJUnitTimeout(failure) ? TIMEOUT : EXCEPTION;
            case STUCK, LOST, MISSED_PLACE, UNSATISFIED_LINK -> EXCEPTION;
        };
    }

    /** Matches JUnit's own messages, because {@code assertTimeout} throws an ordinary assertion error. */
    private static boolean isJUnitTimeout(Throwable failure) {
        return Stream.of("execution exceeded timeout", "execution timed out", "test timed out after")
                .anyMatch(String.valueOf(failure.getMessage())::contains);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}

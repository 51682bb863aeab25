package dev.detsim.runner.sweep;

import java.util.List;
import java.util.stream.Stream;

/** Reports non-daemon threads that are still running after the last test of a class. */
public final class LeakedThreadsError extends AssertionError {
    private static final long serialVersionUID = 1L;

    /** Creates the error for a test and the names of its threads. */
    public LeakedThreadsError(String test, List<String> threads) {
        super(test + " left threads running: " + threads
                + ". Stop every thread that the test starts, for example by closing its ExecutorService.");
    }

    /** Returns the names of the threads in such an error from this JVM or another. */
    public static Stream<String> threadsOf(Throwable error) {
        return Stream.of(error.toString().replaceFirst("(?s).*? left threads running: \\[(.*)].*", "$1").split(", "));
    }
}

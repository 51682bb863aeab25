package dev.detsim.runner.sweep;

import java.util.List;

/** Reports non-daemon threads that are still running after the last test of a class. */
public final class LeakedThreadsError extends AssertionError {
    private static final long serialVersionUID = 1L;

    /** Creates the error for a test and the names of its threads. */
    public LeakedThreadsError(String test, List<String> threads) {
        super(test + " left threads running: " + threads
                + ". Stop every thread that the test starts, for example by closing its ExecutorService.");
    }
}

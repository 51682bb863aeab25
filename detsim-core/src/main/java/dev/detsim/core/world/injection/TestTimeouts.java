package dev.detsim.core.world.injection;

import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.Threads;

/** Finds the timeouts around a test, which a long outage must not cause to expire. */
final class TestTimeouts {
    private TestTimeouts() {
    }

    /**
     * Returns the virtual time of the earliest timeout, or {@link Long#MAX_VALUE}. A timeout is a timed wait of a thread that watches the test.
     *
     * @param isDelegated whether the test's main thread has handed its work to another thread, so that it is such a thread itself
     */
    static long earliest(Threads threads, boolean isDelegated) {
        return threads.list().stream()
                .filter(thread -> thread.number == 0 ? isDelegated
                        : thread.name().startsWith("junit-jupiter-timeout-watcher"))
                .mapToLong(SimThread::deadline).min().orElse(Long.MAX_VALUE);
    }

    /** Returns whether the caller is inside {@code assertTimeout}, which sets no timer. */
    static boolean isMeasured() {
        DetsimMode.enterReal();
        try {
            return StackWalker.getInstance()
                    .walk(frames -> frames.anyMatch(frame -> frame.getMethodName().equals("assertTimeout")));
        } finally {
            DetsimMode.exitReal();
        }
    }
}

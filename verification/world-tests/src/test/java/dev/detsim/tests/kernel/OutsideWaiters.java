package dev.detsim.tests.kernel;

import java.util.concurrent.locks.ReentrantLock;

/** Waits for real threads without a trace in the world. The classes of this package are shared, and so have no scheduling points. */
public final class OutsideWaiters {
    private OutsideWaiters() {
    }

    /** Spins until at least {@code count} threads have queued for a lock. */
    public static void await(ReentrantLock lock, int count) {
        while (lock.getQueueLength() < count) {
            // Thread.onSpinWait would be a scheduling point.
        }
    }
}

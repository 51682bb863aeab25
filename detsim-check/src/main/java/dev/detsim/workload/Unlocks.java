package dev.detsim.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The calls of {@code unlock} by one client. An attempt that has timed out continues in its own thread, so its call can release the lock that the
 * client's next attempt has acquired. That hold then proves nothing.
 */
final class Unlocks {
    /** The calls that have not returned, and have not yet excused a hold. A call that hangs forever thus excuses only one. */
    private final List<Thread> running = new ArrayList<>();
    private long ended;

    void call(LockWorkload.Client client) throws Exception {
        running.add(Thread.currentThread());
        try {
            client.unlock();
        } finally {
            running.remove(Thread.currentThread());
            ended++;
        }
    }

    /** Returns a function that tells whether a call may have taken effect since now. */
    BooleanSupplier watch() {
        long before = ended;
        return () -> {
            boolean isRunning = running.stream().anyMatch(Thread::isAlive);
            running.clear();
            return isRunning || ended != before;
        };
    }
}

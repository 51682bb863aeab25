package dev.detsim.fs.jdk;

import dev.detsim.core.driver.Owner;
import dev.detsim.core.driver.WaitQueue;
import dev.detsim.fs.model.RecordLocks;
import java.util.ArrayList;
import java.util.List;

/** The threads that wait for record locks. Like Linux, it refuses a wait that would close a cycle of processes. */
final class LockWaits {
    /** After this many nanoseconds a waiter looks whether its channel is still open, as it would after a signal. */
    private static final long POLL_NANOS = 10_000_000;

    private final WaitQueue queue;
    private final List<Request> waiting = new ArrayList<>();

    /** A lock that a process wants. */
    record Request(Owner process, RecordLocks locks, long start, long length, boolean shared) {
        List<Object> blockers() {
            return locks.blockers(process, start, length, shared);
        }
    }

    LockWaits(WaitQueue queue) {
        this.queue = queue;
    }

    /** Waits a while for any lock to be released. Returns false at once if the wait would be a deadlock. */
    boolean await(Request request, boolean isInterruptible) {
        if (closesCycle(request)) {
            return false;
        }
        waiting.add(request);
        try {
            queue.await(POLL_NANOS, isInterruptible);
        } finally {
            waiting.remove(request);
        }
        return true;
    }

    private boolean closesCycle(Request request) {
        var blockers = new ArrayList<>(request.blockers());
        for (int i = 0; i < blockers.size(); i++) {
            Object blocker = blockers.get(i);
            waiting.stream().filter(other -> other.process.equals(blocker)).flatMap(other -> other.blockers().stream())
                    .filter(next -> !blockers.contains(next)).forEach(blockers::add);
        }
        return blockers.contains(request.process);
    }

    void released() {
        queue.signalAll();
    }
}

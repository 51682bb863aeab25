package dev.detsim.core.vm;

import dev.detsim.DeadlockError;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Finds threads that wait for each other's locks for ever, while others go on. It looks when threads are about to be
 * stopped, since a deadlock does not go away by itself; before that it only notes whose step has ended at a lock.
 */
public final class Deadlocks {
    private static final int FEW = 64;
    /** Who has waited for a lock, and may still do. */
    private final List<SimThread> noted = new ArrayList<>();
    /** With more than these it is worth while to forget those who do no longer. */
    private int many = FEW;

    /** The thread leaves its carrier. */
    void left(SimThread t) {
        if (!t.notedAtLock && isAtLock(t)) {
            t.notedAtLock = true;
            noted.add(t);
            if (noted.size() > many) {
                forgetOthers();
                many = Math.max(FEW, 2 * noted.size());
            }
        }
    }

    /** Lets the memory of threads that have ended be freed. */
    void forgetEnded() {
        noted.removeIf(t -> !t.linked);
    }

    private void forgetOthers() {
        noted.removeIf(t -> {
            t.notedAtLock = t.linked && isAtLock(t);
            return !t.notedAtLock;
        });
    }

    /** Whether it waits for a lock, for the initialiser of a class, or in {@code Object.wait}. */
    private static boolean isAtLock(SimThread t) {
        Object blocker = LockSupport.getBlocker(t.vehicle());
        return blocker instanceof AbstractOwnableSynchronizer || blocker instanceof DetsimHolder
                || t.state.isAtMonitor();
    }

    /** A report of such threads, or null. */
    public @Nullable DeadlockError find() {
        List<SimThread> waiting = waiting();
        if (waiting.size() < 2 || waiting.stream().allMatch(Deadlocks::awaitsNotification)) {
            return null;
        }
        LockGraph graph = new LockGraph(waiting);
        List<SimThread> stuck = graph.deadlocked(lock -> true);
        return stuck.isEmpty() ? null : ThreadReport.ofDeadlock(stuck, DeadlockError::among);
    }

    /** The threads that wait for one who has the lock, in the order in which they were made. Most worlds end without any. */
    private List<SimThread> waiting() {
        forgetOthers();
        return noted.stream().filter(t -> !t.dead && hasOwner(t) && !hasTimeout(t))
                .sorted(Comparator.comparingInt(t -> t.number))
                .toList();
    }

    /** Returns the threads that have tried to take a lock since this virtual time, or longer. Call it in real mode. */
    public List<SimThread> atLocksSince(long nanos) {
        return noted.isEmpty() ? List.of()
                : noted.stream().filter(t -> t.linked && !t.dead && t.lastRan <= nanos && !t.state.isReady()
                        && (DetsimVirtualThreads.get().isEntering(t) || isOwned(LockSupport.getBlocker(t.vehicle()))))
                        .toList();
    }

    /** Such threads alone cannot form a cycle, because the last of them had to own the monitor on which it waits. */
    private static boolean awaitsNotification(SimThread t) {
        var kernel = DetsimVirtualThreads.get();
        return t.state.isAtMonitor() && !kernel.isEntering(t) && !kernel.awaitsInitializer(t);
    }

    /** A thread that was notified before its timeout waits for the monitor without one. */
    private static boolean hasTimeout(SimThread t) {
        return t.deadline() != Long.MAX_VALUE && !DetsimVirtualThreads.get().isEntering(t);
    }

    private static boolean hasOwner(SimThread t) {
        return t.state.isAtMonitor() || isOwned(LockSupport.getBlocker(t.vehicle()));
    }

    private static boolean isOwned(@Nullable Object blocker) {
        return blocker instanceof DetsimHolder
                || blocker instanceof AbstractOwnableSynchronizer s && LockGraph.exclusiveOwner(s) != null;
    }
}

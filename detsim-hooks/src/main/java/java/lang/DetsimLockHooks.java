package java.lang;

import dev.detsim.hooks.Nullable;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import java.util.concurrent.locks.LockSupport;
import jdk.internal.misc.Unsafe;

/**
 * Hooks that let each world use a shared {@code ReentrantLock} as if it were alone. The lock has one queue for all threads, but a world
 * sees only its own threads in it:
 *
 * <ul>
 * <li>A thread parks in virtual time only if a thread of its own world holds the lock or precedes it. It waits for all other threads in
 * real time, within its step.
 * <li>A release or cancellation in a world signals that world's first waiter, wherever it is in the queue. No other thread signals it.
 * </ul>
 */
public final class DetsimLockHooks {
    private static final long THREAD_ID = Unsafe.getUnsafe().objectFieldOffset(Thread.class, "tid");
    private DetsimLockHooks() {
    }

    /** Returns the ID that a thread has in the whole JVM, and not the one that its process sees. */
    public static long uniqueId(Thread thread) {
        return Unsafe.getUnsafe().getLong(thread, THREAD_ID);
    }

    /** Head of the method that queues for a synchronizer. */
    public static void acquiring(Object synchronizer, @Nullable Object node, int holds, boolean isShared,
            boolean isInterruptible, boolean isTimed, long deadline) {
        DetsimContinuation me = DetsimCarrier.running();
        if (me != null) {
            me.awaitedLock = DetsimLockQueue.isLock(synchronizer) ? synchronizer : null;
            me.awaitedHolds = holds;
        }
    }

    /** Head of the method that moves a thread from a condition to the queue. If the signal comes from outside, so must the wakeup. */
    public static void transferring(Object synchronizer, @Nullable Object node) {
        DetsimContinuation waiter = DetsimMode.active == 0 || node == null ? null : waiterOf(node);
        if (waiter != null) {
            waiter.awaitedLock = DetsimLockQueue.isLock(synchronizer) && waiter.world == home() ? synchronizer : null;
        }
    }

    /** Result of {@code tryAcquire} for a thread that is queued, or is about to be. */
    public static boolean triedInQueue(boolean isAcquired, Object synchronizer) {
        DetsimContinuation me = isAcquired ? null : DetsimCarrier.running();
        if (me == null || me.awaitedLock != synchronizer) {
            return isAcquired;
        }
        if (DetsimLockQueue.firstOf(synchronizer, me.world) == null) {
            return false; // The thread queues, and polls until its turn.
        }
        // Behind waiters of its world, it could no longer overtake them as it would at a free lock. So it must not fail for an outsider.
        return !mustYield(synchronizer, me) && acquire(synchronizer, me, me.awaitedHolds, isPreceded(synchronizer, me));
    }

    /** Result of the first attempt of a timed {@code tryLock}, which would read the virtual clock if it queued. */
    public static boolean triedBeforeTimeout(boolean isAcquired, Object lock) {
        DetsimContinuation me = isAcquired ? null : DetsimCarrier.running();
        return isAcquired || me != null && !mustYield(lock, me) && acquire(lock, me, 1, false);
    }

    /** Result of {@code tryLock()}, which ignores fairness. */
    public static boolean tried(boolean isAcquired, Object lock) {
        DetsimContinuation me = isAcquired ? null : DetsimCarrier.running();
        return isAcquired || me != null && acquire(lock, me, 1, false);
    }

    /**
     * Acquires the lock as soon as no other world holds it, and returns false if the thread's own world does. Waiting for a thread outside
     * all worlds is optional, because a test may hold the lock there to make {@code tryLock} fail.
     */
    private static boolean acquire(Object lock, DetsimContinuation me, int holds, boolean waitsForAnyThread) {
        DetsimCarrier carrier = DetsimCarrier.current();
        try {
            for (int spins = 0; !DetsimLockQueue.tryAcquire(lock, holds, me.visible()); spins++) {
                Thread owner = DetsimLockQueue.owner(lock);
                boolean givesUp = owner != null && (DetsimForeignLocks.isOf(me.world, owner)
                        || !waitsForAnyThread && !isLiveSimulatedThread(owner));
                // The owner may have released the lock and ended meanwhile.
                if (givesUp && DetsimLockQueue.owner(lock) == owner) {
                    return false;
                }
                carrier.awaitsLock = true;
                DetsimPatience.pause(spins);
            }
            me.view.locks.add(lock);
            return true;
        } finally {
            carrier.awaitsLock = false;
        }
    }

    private static boolean isLiveSimulatedThread(Thread thread) {
        DetsimContinuation simulated = DetsimForeignLocks.continuationOf(thread);
        return simulated != null && !simulated.isDone();
    }

    /** Returns whether the lock is fair, and another thread of the same world has come first. */
    private static boolean mustYield(Object lock, DetsimContinuation me) {
        return DetsimLockQueue.isFair(lock) && isPreceded(lock, me);
    }

    /** Before a timed park returns. Each further round of the JDK's loop would read the virtual clock. */
    public static void parkedWithTimeout(@Nullable Object blocker, long nanos) {
        DetsimContinuation me = DetsimCarrier.running();
        if (me != null && blocker != null && blocker == me.awaitedLock) {
            awaitTurn(blocker, me);
        }
    }

    /**
     * Waits in real time until a queued thread is the first in the queue, and the lock has no owner. Returns false at once if the thread
     * has to wait for its own world.
     */
    static boolean awaitTurn(Object lock, DetsimContinuation me) {
        if (isHeldIn(me.world, lock) || isPreceded(lock, me)) {
            return false;
        }
        AbstractQueuedSynchronizer queue = (AbstractQueuedSynchronizer) lock;
        DetsimCarrier carrier = DetsimCarrier.current();
        carrier.awaitsLock = true;
        for (int spins = 0; DetsimLockQueue.owner(lock) != null
                || queue.getFirstQueuedThread() != me.visible(); spins++) {
            DetsimPatience.pause(spins);
        }
        carrier.awaitsLock = false;
        return true;
    }

    private static boolean isHeldIn(DetsimWorld world, Object lock) {
        Thread owner = DetsimLockQueue.owner(lock);
        return owner != null && DetsimForeignLocks.isOf(world, owner);
    }

    private static boolean isPreceded(Object lock, DetsimContinuation me) {
        Object first = DetsimLockQueue.firstOf(lock, me.world);
        return first != null && waiterOf(first) != me;
    }

    /** Replaces {@code signalNext} while worlds run, and leaves out the threads that their own world signals. */
    public static boolean signalNext(@Nullable Object head) {
        if (DetsimMode.active == 0) {
            return false;
        }
        Object next = DetsimLockQueue.next(head);
        Thread thread = next == null ? null : DetsimLockQueue.waiter(next);
        if (next != null && thread != null) {
            DetsimContinuation waiter = DetsimForeignLocks.continuationOf(thread);
            // A thread that has left the queue meanwhile may already wait for something else.
            if ((waiter == null || waiter.awaitedLock == null) && DetsimLockQueue.waiter(next) == thread
                    && DetsimLockQueue.takeSignalRequest(next)) {
                DetsimSchedulingHooks.signalNext(thread);
            }
        }
        return true;
    }

    /** Head of {@code setExclusiveOwnerThread}. */
    public static void ownerChanges(Object synchronizer, @Nullable Thread owner) {
        DetsimContinuation me = DetsimCarrier.running();
        if (me != null && owner != null) {
            me.view.locks.add(synchronizer);
        } else if (me != null) {
            me.view.locks.remove(synchronizer);
        }
    }

    /** Result of {@code release}. */
    public static boolean released(boolean isFree, Object synchronizer) {
        DetsimWorld world = isFree ? home() : null;
        if (world != null && DetsimLockQueue.isLock(synchronizer)) {
            signalFirst(synchronizer, world);
        }
        return isFree;
    }

    /** Before {@code cancelAcquire} returns. The first waiter of a world passes on a signal that it may have received. */
    public static void cancelled(Object synchronizer, @Nullable Object node, boolean isInterrupted,
            boolean isInterruptible) {
        DetsimWorld world = home();
        if (world != null && DetsimLockQueue.isLock(synchronizer) && node != null
                && DetsimLockQueue.previous(node) != null
                && !DetsimLockQueue.isPrecededIn(world, node)) {
            signalFirst(synchronizer, world);
        }
    }

    private static void signalFirst(Object lock, DetsimWorld world) {
        Object first = DetsimLockQueue.firstOf(lock, world);
        if (first != null && DetsimLockQueue.takeSignalRequest(first)) {
            LockSupport.unpark(DetsimLockQueue.waiter(first));
        }
    }

    private static @Nullable DetsimContinuation waiterOf(Object node) {
        Thread waiter = DetsimLockQueue.waiter(node);
        return waiter == null ? null : DetsimForeignLocks.continuationOf(waiter);
    }

    /** Returns the world that the caller works for, also in real mode. */
    private static @Nullable DetsimWorld home() {
        DetsimCarrier carrier = DetsimMode.active == 0 ? null : DetsimCarrier.current();
        return carrier == null ? null : carrier.home;
    }
}

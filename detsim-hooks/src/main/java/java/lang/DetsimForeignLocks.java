package java.lang;

import java.util.Map;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import jdk.internal.misc.Unsafe;

/**
 * Locks of java.util.concurrent that all worlds of the JVM share, above all the JDK's own. If a thread outside the
 * world holds one, the world waits for it in real time, within the step: what other worlds do must not change the order
 * of this one.
 *
 * <p>
 * Such a wait polls, and leaves the thread's parking permit as it was. A lock can unpark a waiter that has already acquired it, and that
 * permit would end the program's next {@code LockSupport.park} at a moment that no seed decides.
 */
final class DetsimForeignLocks {
    private static final Unsafe U = Unsafe.getUnsafe();
    private static final long EXCLUSIVE_OWNER = U.objectFieldOffset(AbstractOwnableSynchronizer.class,
            "exclusiveOwnerThread");
    /** Locks whose state is 0 when they are free. */
    static final Class<?> LOCK = DetsimMembers.type("java.util.concurrent.locks.ReentrantLock$Sync");
    static final Class<?> READ_WRITE_LOCK =
            DetsimMembers.type("java.util.concurrent.locks.ReentrantReadWriteLock$Sync");
    /** The part of a read-write lock's state that counts writers. */
    private static final int EXCLUSIVE = 0xFFFF;
    private static final long STATE = U.objectFieldOffset(AbstractQueuedSynchronizer.class, "state");
    private static final long PARK_BLOCKER = U.objectFieldOffset(Thread.class, "parkBlocker");

    private static final Class<?> TREE_BIN = DetsimMembers.type("java.util.concurrent.ConcurrentHashMap$TreeBin");
    private static final long FIRST_IN_BIN =
            DetsimMembers.offset("java.util.concurrent.ConcurrentHashMap$TreeBin", "first");
    private static final long POLL_NANOS = 50_000;

    private DetsimForeignLocks() {
    }

    /**
     * Waits in real time for a lock that a thread outside the world holds, when a thread of the world is about to park.
     * False if it may park in virtual time.
     */
    static boolean await(VirtualThread vehicle) {
        DetsimCarrier carrier = DetsimCarrier.current();
        if (carrier.inside != null && isTreeOfJdkKeys(U.getReference(vehicle, PARK_BLOCKER))) {
            return poll(carrier.current, 0);
        }
        if (carrier.inside == null
                || !(U.getReference(vehicle, PARK_BLOCKER) instanceof AbstractQueuedSynchronizer lock)) {
            return false;
        }
        DetsimContinuation me = carrier.current;
        if (DetsimLockQueue.isLock(lock)) {
            return DetsimLockHooks.awaitTurn(lock, me);
        }
        Thread owner = (Thread) U.getReferenceVolatile(lock, EXCLUSIVE_OWNER);
        if (owner == null) {
            return isInTransit(lock, me);
        }
        if (isOf(me.world, owner)) {
            return false;
        }
        boolean hadPermit = DetsimVirtualThreads.get().hasPermit(me);
        carrier.awaitsLock = true;
        for (int spins = 0; U.getReferenceVolatile(lock, EXCLUSIVE_OWNER) == owner; spins++) {
            DetsimPatience.pause(spins);
        }
        carrier.awaitsLock = false;
        restorePermit(me, hadPermit);
        return true;
    }

    /**
     * Waits briefly if a thread in real mode is about to park for a lock or a condition, and returns whether it has. The JDK then tries
     * again. A {@code nanos} of 0 means no timeout.
     */
    static boolean pollInRealMode(Thread vehicle, DetsimContinuation me, long nanos) {
        return isSynchronizer(U.getReference(vehicle, PARK_BLOCKER)) && poll(me, nanos);
    }

    /**
     * Returns whether a thread waits for the readers of a tree bin of a {@code ConcurrentHashMap} such as the JDK's table of method types.
     * Its keys run no application code, so no reader of the same world can have been preempted in it.
     */
    private static boolean isTreeOfJdkKeys(Object blocker) {
        return TREE_BIN.isInstance(blocker)
                && U.getReferenceVolatile(blocker, FIRST_IN_BIN) instanceof Map.Entry<?, ?> first
                && (first.getKey() instanceof String || first.getKey() instanceof Class
                        || first.getKey().getClass().getPackageName().equals("jdk.internal.util"));
    }

    private static boolean poll(DetsimContinuation me, long nanos) {
        boolean hadPermit = DetsimVirtualThreads.get().hasPermit(me);
        U.park(false, nanos == 0 ? POLL_NANOS : Math.min(nanos, POLL_NANOS));
        restorePermit(me, hadPermit);
        return true;
    }

    /** No other thread of the world has run during the wait, so a new permit has come from outside. */
    private static void restorePermit(DetsimContinuation me, boolean hadPermit) {
        if (!hadPermit) {
            DetsimVirtualThreads.get().takePermit(me);
        }
    }

    /** Returns whether the release of a lock must not unpark its next waiter, because that one is of another world and polls. */
    static boolean polls(Thread waiter) {
        if (DetsimMode.active == 0 || waiter == null
                || !(Thread.currentCarrierThread() instanceof DetsimCarrier carrier)) {
            return false;
        }
        DetsimContinuation c = continuationOf(waiter);
        return c != null && c.world != carrier.home && !(DetsimVirtualThreads.get().isParked(c)
                && isSynchronizer(U.getReference(c.vehicle, PARK_BLOCKER)));
    }

    /** Returns whether the thread is in a call of {@code park} that names what it waits for. */
    static boolean hasBlocker(DetsimContinuation thread) {
        return U.getReference(thread.vehicle, PARK_BLOCKER) != null;
    }

    private static boolean isSynchronizer(Object blocker) {
        return blocker instanceof AbstractQueuedSynchronizer
                || blocker instanceof AbstractQueuedSynchronizer.ConditionObject || TREE_BIN.isInstance(blocker);
    }

    static DetsimContinuation continuationOf(Thread thread) {
        DetsimContinuation c = DetsimThreads.of(thread);
        return c != null ? c : DetsimVirtualThreads.get().continuationOf(thread);
    }

    static boolean isOf(DetsimWorld world, Thread thread) {
        DetsimContinuation c = continuationOf(thread);
        return c != null && c.world == world;
    }

    /**
     * Whether a thread outside takes or releases the lock at this moment, so that the caller only has to try again. A
     * thread of this world would have done that in one step; and at a free lock a thread parks only behind another one
     * of its world.
     */
    private static boolean isInTransit(AbstractQueuedSynchronizer lock, DetsimContinuation me) {
        if (!READ_WRITE_LOCK.isInstance(lock)) {
            return false;
        }
        int state = U.getIntVolatile(lock, STATE);
        if (state != 0) {
            return (state & EXCLUSIVE) != 0;
        }
        Thread first = lock.getFirstQueuedThread();
        return first == me.visible() || first != null && !isOf(me.world, first);
    }
}

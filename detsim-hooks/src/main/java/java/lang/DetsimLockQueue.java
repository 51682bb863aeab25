package java.lang;

import dev.detsim.hooks.Nullable;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import jdk.internal.misc.Unsafe;

/** Access to the private state of a {@code ReentrantLock}: its owner, and the nodes of its queue. Other threads may change both at any time. */
final class DetsimLockQueue {
    private static final Unsafe U = Unsafe.getUnsafe();
    private static final Class<?> FAIR_LOCK = DetsimMembers.type("java.util.concurrent.locks.ReentrantLock$FairSync");
    private static final long OWNER = U.objectFieldOffset(AbstractOwnableSynchronizer.class, "exclusiveOwnerThread");
    private static final long STATE = U.objectFieldOffset(AbstractQueuedSynchronizer.class, "state");
    private static final long HEAD = U.objectFieldOffset(AbstractQueuedSynchronizer.class, "head");
    private static final long TAIL = U.objectFieldOffset(AbstractQueuedSynchronizer.class, "tail");
    private static final String NODE = "java.util.concurrent.locks.AbstractQueuedSynchronizer$Node";
    private static final long PREVIOUS = DetsimMembers.offset(NODE, "prev");
    private static final long NEXT = DetsimMembers.offset(NODE, "next");
    private static final long WAITER = DetsimMembers.offset(NODE, "waiter");
    private static final long STATUS = DetsimMembers.offset(NODE, "status");
    /** {@code AbstractQueuedSynchronizer.WAITING}, the bit of a node's status that asks for a signal. */
    private static final int WAITING = 1;

    private DetsimLockQueue() {
    }

    /** Returns whether a synchronizer is that of a {@code ReentrantLock}. */
    static boolean isLock(@Nullable Object synchronizer) {
        return DetsimForeignLocks.LOCK.isInstance(synchronizer);
    }

    static boolean isFair(Object lock) {
        return FAIR_LOCK.isInstance(lock);
    }

    /** Returns null for a free lock, and briefly while a thread acquires or releases it. */
    static @Nullable Thread owner(Object lock) {
        return (Thread) U.getReferenceVolatile(lock, OWNER);
    }

    /** Acquires the lock if it is free, regardless of its queue. */
    static boolean tryAcquire(Object lock, int holds, Thread thread) {
        boolean isAcquired = U.compareAndSetInt(lock, STATE, 0, holds);
        if (isAcquired) {
            U.putReference(lock, OWNER, thread);
        }
        return isAcquired;
    }

    /** Returns the first node of the queue, or null if there is none or its link is not set yet. */
    static @Nullable Object first(Object lock) {
        return next(U.getReferenceVolatile(lock, HEAD));
    }

    /** Returns the first node whose thread belongs to a world. The links from the tail are the only ones that are always set. */
    static @Nullable Object firstOf(Object lock, DetsimWorld world) {
        Object first = first(lock);
        return first != null && isOf(world, first) ? first : firstFrom(U.getReferenceVolatile(lock, TAIL), world);
    }

    /** Returns the node of a world that is nearest to the head, among {@code last} and its predecessors. */
    private static @Nullable Object firstFrom(@Nullable Object last, DetsimWorld world) {
        Object found = null;
        for (Object node = last; node != null; node = previous(node)) {
            found = isOf(world, node) ? node : found;
        }
        return found;
    }

    /** Returns whether a thread of a world precedes a node. */
    static boolean isPrecededIn(DetsimWorld world, Object node) {
        for (Object other = previous(node); other != null; other = previous(other)) {
            if (isOf(world, other)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isOf(DetsimWorld world, Object node) {
        Thread waiter = waiter(node);
        return waiter != null && DetsimForeignLocks.isOf(world, waiter);
    }

    /** Returns whether a thread is in the queue of any {@code AbstractQueuedSynchronizer}, and has not been signaled. */
    static boolean awaitsSignal(Object synchronizer, Thread thread) {
        for (Object node = U.getReferenceVolatile(synchronizer, TAIL); node != null; node = previous(node)) {
            if (isUnsignaled(node, thread)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether a node is this thread's, and still asks for a signal. The JDK clears the request before it unparks the thread. */
    @SuppressWarnings("ReferenceEquality")
    static boolean isUnsignaled(Object node, Thread thread) {
        return waiter(node) == thread && (U.getIntVolatile(node, STATUS) & WAITING) != 0;
    }

    static @Nullable Object next(@Nullable Object node) {
        return node == null ? null : U.getReferenceVolatile(node, NEXT);
    }

    static @Nullable Object previous(Object node) {
        return U.getReferenceVolatile(node, PREVIOUS);
    }

    /** Returns null once the thread has acquired the lock or given up. */
    static @Nullable Thread waiter(Object node) {
        return (Thread) U.getReferenceVolatile(node, WAITER);
    }

    /** Returns whether a node's thread has asked for a signal, and clears the request, as {@code signalNext} does. */
    static boolean takeSignalRequest(Object node) {
        boolean isRequested = U.getIntVolatile(node, STATUS) != 0;
        if (isRequested) {
            U.getAndBitwiseAndInt(node, STATUS, ~WAITING);
        }
        return isRequested;
    }
}

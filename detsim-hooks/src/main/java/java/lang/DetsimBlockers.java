package java.lang;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import java.util.concurrent.locks.AbstractQueuedSynchronizer.ConditionObject;
import java.util.concurrent.locks.LockSupport;
import jdk.internal.misc.Unsafe;

/** Reads from the JDK's synchronizers whether they have released a parked thread. It calls no method that a subclass could override. */
public final class DetsimBlockers {
    private static final Unsafe U = Unsafe.getUnsafe();
    private static final long FIRST_WAITER = U.objectFieldOffset(ConditionObject.class, "firstWaiter");
    private static final long NEXT_WAITER =
            DetsimMembers.offset("java.util.concurrent.locks.AbstractQueuedSynchronizer$ConditionNode", "nextWaiter");
    private static final long TASK_STATE = U.objectFieldOffset(FutureTask.class, "state");
    /** The blocker of a {@link CompletableFuture}. It forgets its thread before it unparks it. */
    private static final String SIGNALLER = "java.util.concurrent.CompletableFuture$Signaller";
    private static final Class<?> SIGNALLER_TYPE = DetsimMembers.type(SIGNALLER);
    private static final long SIGNALLER_THREAD = DetsimMembers.offset(SIGNALLER, "thread");

    private DetsimBlockers() {
    }

    /** Returns whether a parked thread is known to park again if it is unparked now. */
    public static boolean wouldParkAgain(DetsimContinuation thread) {
        Object blocker = LockSupport.getBlocker(thread.vehicle);
        if (blocker instanceof AbstractQueuedSynchronizer) {
            return DetsimLockQueue.awaitsSignal(blocker, thread.visible());
        }
        if (blocker instanceof ConditionObject) {
            Object node = U.getReferenceVolatile(blocker, FIRST_WAITER);
            while (node != null && !DetsimLockQueue.isUnsignaled(node, thread.visible())) {
                node = U.getReferenceVolatile(node, NEXT_WAITER);
            }
            return node != null;
        }
        return blocker instanceof FutureTask ? U.getIntVolatile(blocker, TASK_STATE) == 0
                : SIGNALLER_TYPE.isInstance(blocker) && U.getReferenceVolatile(blocker, SIGNALLER_THREAD) != null;
    }
}

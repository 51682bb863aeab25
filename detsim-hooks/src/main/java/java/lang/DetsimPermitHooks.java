package java.lang;

import jdk.internal.misc.Unsafe;

/**
 * Gives the real waits of a simulated thread their own parking permit. Whether a real wait consumes an {@code unpark} depends on real time, so
 * a shared permit would end a later simulated wait in some runs only.
 */
public final class DetsimPermitHooks {
    private static final Unsafe U = Unsafe.getUnsafe();

    private DetsimPermitHooks() {
    }

    /** Entry of {@code VirtualThread.unpark}. Returns true if the call must not set the simulated permit. */
    public static boolean unpark(Object vehicle) {
        DetsimContinuation target =
                DetsimMode.active == 0 ? null : DetsimVirtualThreads.get().continuationOf((Thread) vehicle);
        if (target == null) {
            return false;
        }
        DetsimCarrier caller = DetsimCarrier.current();
        boolean isSimulated =
                caller != null && caller.home == target.world && (caller.real == 0 || caller.current != target);
        return !isSimulated && unparkReal(target, caller != null && (caller.real == 0 || caller.current == target));
    }

    /** Interrupts always reach a simulated wait. So do other worlds, for which {@link DetsimForeignLocks} has decided. */
    private static boolean unparkReal(DetsimContinuation target, boolean isFromWorld) {
        // Decide first: once it has the permit, the target can leave real mode at any time.
        boolean isOnlyReal = DetsimVirtualThreads.get().carrierOf(target) instanceof DetsimCarrier before
                && before.real > 0 && !before.wasParking && before.current == target;
        target.realPermit = true;
        if (DetsimVirtualThreads.get().carrierOf(target) instanceof DetsimCarrier carrier && carrier.real > 0) {
            U.unpark(carrier);
        }
        if (isOnlyReal) {
            return true;
        }
        if (isFromWorld || target.vehicle.isInterrupted()) {
            return false;
        }
        target.world.unparkFromOutside(target);
        return true;
    }

    /** Parks the calling thread, which is in real mode; 0 nanoseconds means no timeout. */
    static void parkReal(DetsimContinuation me, long nanos) {
        U.fullFence(); // Either this thread sees the permit, or its waker sees real mode.
        if (!me.realPermit && !me.vehicle.isInterrupted()) {
            U.park(false, nanos);
        }
        me.realPermit = false;
    }

    /** Saves the simulated permit when real mode begins. */
    static void save(DetsimCarrier carrier) {
        carrier.hadPermit = DetsimVirtualThreads.get().hasPermit(carrier.current);
        carrier.wasParking = DetsimForeignLocks.hasBlocker(carrier.current);
    }

    /** Takes back the permit that the JDK leaves after a real sleep. */
    static void restore(DetsimCarrier carrier) {
        if (!carrier.hadPermit && !carrier.wasParking) {
            DetsimVirtualThreads.get().takePermit(carrier.current);
        }
    }
}

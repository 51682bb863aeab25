package java.lang;

import java.util.concurrent.Future;
import jdk.internal.misc.Unsafe;
import jdk.internal.vm.Continuation;
import jdk.internal.vm.annotation.ChangesCurrentThread;
import jdk.internal.vm.annotation.ForceInline;
import jdk.internal.vm.annotation.Hidden;

/**
 * The implementation of {@link DetsimVirtualThreads}: a hidden nestmate of {@code VirtualThread}. It follows
 * VirtualThread.java of JDK 25 ({@code runContinuation}, {@code mount}, {@code unmount}, {@code afterYield}) and leaves
 * out what one carrier does not need: the lock against a concurrent interrupt, and the notifications of JVMTI, which
 * cost half of a switch once any agent is attached. Those are made only where the VM does the other half itself: it
 * ends a transition when it thaws a frame that was preempted on a monitor, and it begins one when it freezes such a
 * frame. This class may have no nested classes.
 */
final class DetsimVirtualThreadNestmate extends DetsimVirtualThreads {
    private static final Unsafe U = Unsafe.getUnsafe();
    private static final DetsimTransitions VM = transitions;
    private static final long CONT = U.objectFieldOffset(VirtualThread.class, "cont");
    private static final long TARGET = U.objectFieldOffset(Continuation.class, "target");
    private static final long PROBE = U.objectFieldOffset(Thread.class, "threadLocalRandomProbe");

    @Override
    public DetsimContinuation create(DetsimWorld world, String name, Runnable body) {
        return (DetsimContinuation) new VirtualThread(world, name, 0, body).cont;
    }

    @Override
    public DetsimContinuation continuationOf(Thread thread) {
        return thread instanceof VirtualThread v && v.cont instanceof DetsimContinuation c ? c : null;
    }

    @Override
    void adopt(Thread thread) {
        VirtualThread v = (VirtualThread) thread;
        if (v.scheduler instanceof DetsimWorld world) {
            U.putReference(v, CONT, world.adopt(v, (Runnable) U.getReference(v.cont, TARGET)));
        }
    }

    @Override
    @ChangesCurrentThread
    public void step(DetsimCarrier carrier, DetsimContinuation c) {
        VirtualThread v = c.vehicle;
        int from = v.state;
        if (!toRunning(v, from)) {
            return;
        }
        enter(carrier, c);
        if (from == VirtualThread.UNBLOCKED || from == VirtualThread.STARTED) {
            VM.beginMount(v);
        }
        U.putReferenceRelease(v, VirtualThread.CARRIER_THREAD, carrier);
        if (v.interrupted) {
            carrier.setInterrupt();
        } else if (carrier.interrupted) {
            carrier.clearInterrupt();
        }
        carrier.setCurrentThread(v);
        try {
            do {
                c.run();
                c.stack.suspended();
            } while (c.stack.isSpilling);
        } finally {
            unmount(c, v);
        }
        settle(c, v);
    }

    private static boolean toRunning(VirtualThread v, int from) {
        if (from == VirtualThread.UNPARKED) {
            U.putIntRelease(v, VirtualThread.STATE, VirtualThread.RUNNING);
            v.cancelTimeoutTask();
            U.putBoolean(v, VirtualThread.PARK_PERMIT, false);
        } else if (from == VirtualThread.UNBLOCKED) {
            U.putIntRelease(v, VirtualThread.STATE, VirtualThread.RUNNING);
            v.cancelTimeoutTask();
        } else if (from == VirtualThread.YIELDED || from == VirtualThread.STARTED) {
            U.putIntRelease(v, VirtualThread.STATE, VirtualThread.RUNNING);
        } else {
            return false;
        }
        return true;
    }

    private static void enter(DetsimCarrier carrier, DetsimContinuation c) {
        // If a thread outside the world frees a monitor just as this one acquires it, the VM unblocks this one needlessly. The permit
        // would end its next wait for a monitor early, at a moment that no seed decides.
        c.vehicle.blockPermit = false;
        carrier.current = c;
        carrier.inside = carrier.home;
        U.putInt(carrier, PROBE, c.probe);
    }

    @ChangesCurrentThread
    private static void unmount(DetsimContinuation c, VirtualThread v) {
        DetsimCarrier carrier = (DetsimCarrier) v.carrierThread;
        carrier.setCurrentThread(carrier);
        U.putReferenceRelease(v, VirtualThread.CARRIER_THREAD, null);
        if (carrier.interrupted) {
            carrier.clearInterrupt();
        }
        int s = v.state;
        if (c.isDone() || s == VirtualThread.BLOCKING || s == VirtualThread.WAITING
                || s == VirtualThread.TIMED_WAITING) {
            VM.endUnmount(v);
        }
        if (c.isDone()) {
            freeAgentData(v);
        }
        carrier.leave();
    }

    /**
     * At its end the VM frees what agents keep for a thread, but for the one that was announced last on this carrier: so the
     * thread that has ended is announced and ends once more.
     */
    private static void freeAgentData(VirtualThread v) {
        VM.beginMount(v);
        VM.endMount(v);
        VM.beginEnd(v);
        VM.endUnmount(v);
    }

    @Override
    public void handOver(DetsimContinuation c) {
        if (!c.world.plain()) {
            VM.beginUnmount(c.vehicle);
            VM.endUnmount(c.vehicle);
        }
    }

    @Override
    public void announce(DetsimContinuation c) {
        if (!c.world.plain()) {
            VM.beginUnmount(c.vehicle);
            VM.endMount(c.vehicle);
        }
    }

    @Override
    boolean pin(DetsimContinuation c) {
        boolean runs = c.vehicle.state == VirtualThread.RUNNING;
        if (runs) {
            U.putIntRelease(c.vehicle, VirtualThread.STATE, VirtualThread.PINNED);
        }
        return runs;
    }

    @Override
    Thread carrierOf(DetsimContinuation c) {
        return c.vehicle.carrierThread;
    }

    @Override
    void unpin(DetsimContinuation c) {
        U.putIntRelease(c.vehicle, VirtualThread.STATE, VirtualThread.RUNNING);
    }

    private static void settle(DetsimContinuation c, VirtualThread v) {
        if (c.isDone()) {
            v.afterDone();
            c.world.done(c);
            return;
        }
        int s = v.state;
        if (s == VirtualThread.YIELDING) {
            U.putIntRelease(v, VirtualThread.STATE, VirtualThread.YIELDED);
            c.world.ready(c);
        } else if (s == VirtualThread.PARKING) {
            U.putIntRelease(v, VirtualThread.STATE, VirtualThread.PARKED);
            if (v.parkPermit) {
                U.putIntRelease(v, VirtualThread.STATE, VirtualThread.UNPARKED);
                c.world.ready(c);
            }
        } else if (s == VirtualThread.BLOCKING) {
            v.state = VirtualThread.BLOCKED;
            c.world.blocked(c);
        } else {
            v.afterYield();
            reportMonitor(c, v);
        }
    }

    private static void reportMonitor(DetsimContinuation c, VirtualThread v) {
        int s = v.state;
        if (s == VirtualThread.WAIT || s == VirtualThread.TIMED_WAIT || s == VirtualThread.BLOCKED) {
            c.world.blocked(c);
        }
    }

    @Override
    public void plainStep(DetsimCarrier carrier, DetsimContinuation c) {
        VirtualThread v = c.vehicle;
        enter(carrier, c);
        try {
            v.runContinuation();
            c.stack.suspended();
        } finally {
            carrier.leave();
        }
        if (c.isDone()) {
            c.world.done(c);
        } else {
            reportMonitor(c, v);
        }
    }

    @Override
    @Hidden
    public boolean yieldNow(DetsimContinuation c) {
        VirtualThread v = c.vehicle;
        U.putIntRelease(v, VirtualThread.STATE, VirtualThread.YIELDING);
        boolean yielded = false;
        try {
            yielded = yieldContinuation(c);
        } finally {
            if (!yielded) {
                U.putIntRelease(v, VirtualThread.STATE, VirtualThread.RUNNING);
            }
        }
        return yielded;
    }

    @Override
    @Hidden
    @ForceInline
    boolean yieldContinuation(DetsimContinuation c) {
        if (!c.world.plain()) {
            return c.stack.suspend();
        }
        VM.beginUnmount(c.vehicle);
        try {
            return c.stack.suspend();
        } finally {
            VM.endMount(c.vehicle);
        }
    }

    @Override
    public void unpark(DetsimContinuation c) {
        c.vehicle.unpark();
    }

    @Override
    boolean takePermit(DetsimContinuation c) {
        return c.vehicle.parkPermit && U.compareAndSetBoolean(c.vehicle, VirtualThread.PARK_PERMIT, true, false);
    }

    @Override
    public boolean isEntering(DetsimContinuation c) {
        return c.vehicle.state == VirtualThread.BLOCKED;
    }

    @Override
    public boolean isParked(DetsimContinuation c) {
        int s = c.vehicle.state;
        return s == VirtualThread.PARKED || s == VirtualThread.TIMED_PARKED
                || (s == VirtualThread.PINNED || s == VirtualThread.TIMED_PINNED)
                        && c.vehicle.carrierThread instanceof DetsimCarrier carrier && carrier.real == 0;
    }

    @Override
    boolean hasPermit(DetsimContinuation c) {
        return c.vehicle.parkPermit;
    }

    @Override
    public boolean awaitsInitializer(DetsimContinuation c) {
        return VM.awaitsInitializer(c.vehicle);
    }

    @Override
    public boolean isRunnable(DetsimContinuation c) {
        int s = c.vehicle.state;
        return s == VirtualThread.STARTED || s == VirtualThread.UNPARKED || s == VirtualThread.YIELDED
                || s == VirtualThread.UNBLOCKED;
    }

    @Override
    public boolean isNew(DetsimContinuation c) {
        int s = c.vehicle.state;
        return s == VirtualThread.NEW || s == VirtualThread.STARTED;
    }

    @Override
    public void clearListed(Thread vehicle) {
        ((VirtualThread) vehicle).onWaitingList = false;
    }

    @Override
    public Thread takeList() {
        return VirtualThread.takeVirtualThreadListToUnblock();
    }

    @Override
    public Thread nextListed(Thread vehicle) {
        VirtualThread v = (VirtualThread) vehicle;
        VirtualThread next = v.next;
        v.next = null;
        return next;
    }

    @Override
    public boolean isLastListed(Thread vehicle) {
        return ((VirtualThread) vehicle).next == null;
    }

    @Override
    public void unblock(Thread vehicle) {
        ((VirtualThread) vehicle).unblock();
    }

    @Override
    public void wake(DetsimContinuation c) {
        VirtualThread v = c.vehicle;
        int s = v.state & ~VirtualThread.SUSPENDED;
        if (s == VirtualThread.PARKED || s == VirtualThread.TIMED_PARKED) {
            v.parkPermit = true;
            v.state = VirtualThread.UNPARKED;
            v.submitRunContinuation();
        } else if (s == VirtualThread.BLOCKED || s == VirtualThread.WAIT || s == VirtualThread.TIMED_WAIT) {
            v.blockPermit = true;
            v.state = VirtualThread.UNBLOCKED;
            v.submitRunContinuation();
        }
    }

    @Override
    public void abandonSelf(DetsimContinuation c) {
        VirtualThread v = c.vehicle;
        v.parkPermit = false;
        v.state = VirtualThread.PARKING;
        yieldContinuation(c);
    }

    @Override
    public Future<?> timerOf(DetsimContinuation c) {
        return c.vehicle.timeoutTask;
    }

    @Override
    public void cancelTimer(DetsimContinuation c) {
        c.vehicle.cancelTimeoutTask();
    }
}

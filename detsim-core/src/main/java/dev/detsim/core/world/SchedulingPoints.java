package dev.detsim.core.world;

import dev.detsim.core.schedule.CpuTime;
import dev.detsim.core.trace.Point;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.Stepper;
import dev.detsim.core.vm.Threads;
import dev.detsim.core.world.lifecycle.Nodes;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The scheduling points of the calling thread, where it may be preempted, and where it ends if its process was killed. */
final class SchedulingPoints {
    /** The JDK's queues and pools spin at most this often before they park. */
    private static final int SHORT_SPIN = 1024;
    /** Spin limit for a killed thread. JDK locks spin less, so they are never interrupted. */
    private static final int MAX_DEAD_SPINS = 1 << 14;
    private final Threads threads;
    private final Stepper stepper;
    /** Whether an idle worker parks before other threads run. Its next task then wakes it, which tells a search of stub calls whose task that is. */
    private final boolean finishesShortSpins;

    SchedulingPoints(Threads threads, Stepper stepper, boolean finishesShortSpins) {
        this.finishesShortSpins = finishesShortSpins;
        this.threads = threads;
        this.stepper = stepper;
    }

    /** Passes a point before an effect that other threads can see. Throws if the thread is killed. */
    void beforeEffect(Point at) {
        SimThread thread = threads.running();
        if (thread != null) {
            beforeEffect(thread, at);
        }
    }

    /** Does the same for a caller that knows the running thread. */
    void beforeEffect(SimThread thread, Point at) {
        stepper.unwinder.endIfDead(thread);
        thread.stack.check();
        thread.endFreeCall();
        if (at == Point.NETWORK && repeatsVainCall(thread)) {
            spin(CpuTime.YIELD_NANOS);
        }
        stepper.point(thread, at);
        stepper.unwinder.endIfDead(thread);
        if (at == Point.NETWORK || at == Point.DISK) {
            DetsimRaces.device();
        }
    }

    /** Tells the throttle that a call of the running thread has failed. */
    void callFailed() {
        SimThread thread = threads.running();
        if (thread != null && thread.isObserved() && !thread.dead) {
            stepper.turns.throttle().callFailed(thread.state);
        }
    }

    /** Shows the throttle the bytes that the running thread sends to the host with the number {@code peer}, if it watches messages. */
    void sent(Nodes nodes, int peer, byte[] bytes, int offset, int length) {
        SimThread thread = stepper.turns.throttle().watchesMessages() ? threads.running() : null;
        if (thread != null && thread.isObserved() && !thread.dead) {
            stepper.turns.throttle().sent(thread.state, nodes.hosts().get(peer).name(),
                    Arrays.copyOfRange(bytes, offset, offset + length));
        }
    }

    /** Passes a point after an operation that must not throw, such as the release of a lock. */
    void afterRelease(Point at) {
        SimThread thread = threads.running();
        if (thread != null && !thread.dead) {
            try {
                if (!thread.skipsPoint()) {
                    stepper.point(thread, at);
                }
            } catch (StackOverflowError e) {
                // Only counts are lost, because a preemption or delay checks the stack first.
            }
        } else {
            countDeadSpin(thread);
        }
    }

    /** Passes one iteration of a spin loop. */
    void spin() {
        SimThread thread = finishesShortSpins ? threads.running() : null;
        if (thread != null && thread.initializer() == null
                && thread.unbrokenSpins < SHORT_SPIN) {
            thread.unbrokenSpins++;
        } else {
            spin(CpuTime.SPIN_WAIT_NANOS);
        }
    }

    private void spin(int nanos) {
        SimThread thread = threads.running();
        if (thread != null && !thread.dead) {
            thread.stack.checkExcess();
            thread.endFreeCall();
            stepper.spin(thread, nanos);
        } else {
            countDeadSpin(thread);
        }
    }

    /** Passes a call that may poll for the work of other threads. Repeated calls count as a spin loop. */
    void mayWait() {
        SimThread thread = threads.running();
        if (thread != null && repeatsVainCall(thread)) {
            spin(CpuTime.YIELD_NANOS);
        }
    }

    /** Passes a check of an open socket. Getters make it too, so repeated checks count as work and not as a spin loop. */
    void checkOpenSocket() {
        SimThread thread = threads.running();
        if (thread != null && repeatsVainCall(thread)) {
            call(thread, CpuTime.ACCESS_NANOS);
        }
    }

    /** Only the first run of a JVM makes the calls of a shared initializer, so they have their own count. */
    private static boolean repeatsVainCall(SimThread thread) {
        return thread.initializer() != null ? thread.initializer().repeatsVainCall()
                : !thread.skipsPoint() && thread.state.repeatsVainCall();
    }

    /** Passes a short call that is no scheduling point unless the thread's time slice is over. */
    void call(SimThread thread, int nanos) {
        if (thread.dead) {
            countDeadSpin(thread);
        } else if (!thread.skipsPoint()) {
            thread.stack.checkExcess();
            stepper.call(thread, nanos);
        }
    }

    /** Implements {@code Thread.yield}. */
    void yieldNow(SimThread thread) {
        if (!thread.dead) {
            thread.endFreeCall();
            thread.state.yieldsCarrier();
            stepper.yieldNow(thread);
        }
        stepper.unwinder.endIfDead(thread);
    }

    /** Parks the thread that native frames pin to this carrier; 0 nanoseconds means no timeout. */
    void parkPinned(DetsimCarrier carrier, long nanos) {
        SimThread thread = (SimThread) carrier.current;
        if (!thread.dead) {
            stepper.baton.park(carrier, nanos);
        }
        stepper.unwinder.endIfDead(thread);
    }

    /** Ends a killed thread that keeps passing points that normally do not throw. */
    private void countDeadSpin(@Nullable SimThread thread) {
        if (thread != null && ++thread.deadSpins > MAX_DEAD_SPINS) {
            throw stepper.unwinder.deathOf(thread);
        }
    }
}

package dev.detsim.core.world.diagnostics;

import dev.detsim.Leftover;
import dev.detsim.core.process.ProcessKilled;
import dev.detsim.core.vm.Debugger;
import dev.detsim.core.vm.NativeThread;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.Stepper;
import dev.detsim.core.vm.ThreadReport;
import dev.detsim.core.vm.Threads;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The view of a world that its watchdog has, on a thread outside of it. */
public final class WatchedWorld {
    private final Stepper stepper;
    private final Threads threads;
    private final Outcome outcome;
    private final BooleanSupplier callsRealSoftware;
    private @Nullable DetsimContinuation stuck;

    /** To watch the world of these threads. */
    public WatchedWorld(Stepper stepper, Threads threads, Outcome outcome, BooleanSupplier callsRealSoftware) {
        this.callsRealSoftware = callsRealSoftware;
        this.stepper = stepper;
        this.threads = threads;
        this.outcome = outcome;
    }

    /** A look at it. */
    public Watchdog.Sight sight() {
        DetsimCarrier carrier = stepper.baton.holder();
        NativeThread t = NativeThread.of(carrier);
        return new Watchdog.Sight(stepper.progress(), doing(t, carrier),
                t == null ? 0 : t.cpuNanos());
    }

    /** Returns whether the thread that makes the step is in a polling loop; true between two steps. */
    public boolean mayBePolling() {
        return !(stepper.baton.holder().current instanceof SimThread t) || t.state.isPolling();
    }

    /** Returns the node and name of the thread that makes the step; empty between two steps. */
    public String runningName() {
        return stepper.baton.holder().current instanceof SimThread t ? ThreadReport.name(t) : "";
    }

    /** The thread that makes the step, and its stack. */
    public Leftover runningThread() {
        SimThread awaiting = stepper.awaiting();
        return awaiting != null ? ThreadReport.leftover(threads, awaiting)
                : running(stepper.baton.holder());
    }

    /**
     * Has the thread die whose step does not end, wherever it is; the world then ends as a failed one does. To be called look
     * by look, as other threads may not end either. False if nothing has happened since the last look.
     */
    public boolean stopStep(Throwable why) {
        outcome.fail(why);
        DetsimCarrier carrier = stepper.baton.holder();
        DetsimContinuation running = carrier.current;
        boolean moved = running != stuck;
        stuck = running;
        if (!moved && running != null && !carrier.worksForTheJvm()) {
            running.dead = true;
            DetsimStop.stop(carrier, running.world, new ProcessKilled());
        }
        return moved;
    }

    /** Gives the world up: should its thread ever come back, it ends. */
    public void abandon() {
        stepper.finish();
    }

    /** The activity of a carrier's thread; null stands for one that has not begun, or has ended. */
    private Watchdog.Doing doing(@Nullable NativeThread thread, DetsimCarrier carrier) {
        boolean active = thread == null || thread.isActive();
        if (active && !carrier.awaitsLock) {
            return carrier.worksForTheJvm() ? Watchdog.Doing.SERVES_JVM : Watchdog.Doing.WORKS;
        }
        if (callsRealSoftware.getAsBoolean() || NativeThread.othersAreActive(carrier.nativeId)) {
            return Watchdog.Doing.WAITS_FOR_OTHERS;
        }
        return Debugger.isPresent() ? Watchdog.Doing.IS_HELD : Watchdog.Doing.WAITS;
    }

    /** The thread that is mounted on a carrier, seen by another thread while it runs. */
    private static Leftover running(DetsimCarrier carrier) {
        DetsimContinuation c = carrier.current;
        Thread t = c == null ? carrier : c.vehicle();
        StringBuilder stack = new StringBuilder();
        StackTraceElement[] frames = t.getStackTrace();
        for (StackTraceElement e : frames) {
            stack.append("        at ").append(e).append('\n');
        }
        Stream.of(frames).limit(1).flatMap(first -> PlainReads.question(first).stream()).forEach(stack::append);
        return new Leftover(c == null ? carrier.getName() : ((SimThread) c).name(), stack.toString());
    }
}

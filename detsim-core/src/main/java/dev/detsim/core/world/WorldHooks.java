package dev.detsim.core.world;

import static java.util.Objects.requireNonNull;

import dev.detsim.core.process.SimProcess;
import dev.detsim.core.random.SeedInput;
import dev.detsim.core.time.TimerEntry;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Point;
import dev.detsim.core.vm.HasInbox;
import dev.detsim.core.vm.Inbox;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.Stepper;
import dev.detsim.core.vm.Threads;
import dev.detsim.core.world.diagnostics.RunLog;
import dev.detsim.core.world.injection.ProgramTimeouts;
import dev.detsim.core.world.lifecycle.Uncaught;
import dev.detsim.core.world.output.StandardStreams;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The adapter from the hooks in {@code java.base} to the parts of a world that schedule its threads. */
final class WorldHooks extends DetsimWorld implements HasInbox {
    private final ProcessRuntime jvm;
    private final Threads threads;
    private final Stepper stepper;
    private final SchedulingPoints points;
    private final ProgramClocks clocks;
    private final ProgramTimeouts timeouts;
    private final RunLog log;
    private final Uncaught uncaught;
    private final Escapes escapes;
    /** The world for {@link World#of} to find. Set when that world starts. */
    @Nullable
    World owner;

    WorldHooks(StandardStreams streams, ProcessIdentifiers identifiers, ProcessRuntime jvm, Threads threads,
            Stepper stepper, SchedulingPoints points, ProgramClocks clocks, ProgramTimeouts timeouts, RunLog log,
            Uncaught uncaught, Escapes escapes) {
        super(streams, identifiers, jvm);
        this.jvm = jvm;
        this.threads = threads;
        this.stepper = stepper;
        this.points = points;
        this.clocks = clocks;
        this.timeouts = timeouts;
        this.log = log;
        this.uncaught = uncaught;
        this.escapes = escapes;
    }

    @Override
    public Inbox inbox() {
        return stepper.inbox();
    }

    @Override
    public boolean plain() {
        return stepper.isPlain();
    }

    @Override
    public DetsimContinuation adopt(Thread vehicle, Runnable target) {
        return jvm.adopt(vehicle, target);
    }

    @Override
    public void submit(DetsimContinuation thread) {
        stepper.submit((SimThread) thread);
    }

    @Override
    public void unparkFromOutside(DetsimContinuation thread) {
        stepper.external.unpark((SimThread) thread);
    }

    @Override
    public void ready(DetsimContinuation thread) {
        stepper.ready((SimThread) thread);
    }

    @Override
    public void blocked(DetsimContinuation thread) {
        stepper.turns.blocked(((SimThread) thread).state);
    }

    @Override
    public void done(DetsimContinuation thread) {
        timeouts.threadEnded((SimThread) thread);
        jvm.threadEnded((SimThread) thread);
    }

    @Override
    public void yieldNow(DetsimContinuation thread) {
        points.yieldNow((SimThread) thread);
    }

    @Override
    public void start(Thread facade) {
        points.beforeEffect(Point.START);
        threads.launch(facade);
    }

    @Override
    public void uncaught(Throwable exception) {
        uncaught.thrown(requireNonNull(threads.running()), exception);
    }

    @Override
    public Error deathOf(DetsimContinuation thread) {
        return stepper.unwinder.deathOf((SimThread) thread);
    }

    @Override
    public void parkPinned(DetsimCarrier carrier, long nanos) {
        points.parkPinned(carrier, nanos);
    }

    @Override
    public boolean unparkPinned(DetsimCarrier carrier) {
        return stepper.baton.unpark(carrier);
    }

    @Override
    public void access(boolean isSeen) {
        stepper.accesses.shared(requireNonNull(threads.running()), isSeen);
    }

    @Override
    public void plainAccess() {
        stepper.accesses.plain(requireNonNull(threads.running()));
    }

    @Override
    public void unparked() {
        points.afterRelease(Point.UNPARK);
    }

    @Override
    public void notified() {
        points.afterRelease(Point.NOTIFY);
    }

    @Override
    public void unlocked() {
        points.afterRelease(Point.UNLOCK);
    }

    @Override
    public void callFailed() {
        points.callFailed();
    }

    @Override
    public void spun() {
        points.spin();
    }

    @Override
    public void mayWait() {
        points.mayWait();
    }

    @Override
    public void checksOpenSocket() {
        points.checkOpenSocket();
    }

    @Override
    public void enterInitializer(String className) {
        SimThread thread = threads.running();
        if (thread != null) {
            thread.enterInitializer(className);
        }
    }

    @Override
    public void exitInitializer() {
        SimThread thread = threads.running();
        if (thread != null && thread.initializer() != null) {
            thread.exitInitializer();
        }
    }

    @Override
    public boolean isInitializing() {
        SimThread thread = threads.running();
        return thread != null && !thread.makesRoom();
    }

    @Override
    public long nanoTime() {
        return clocks.nanoTime();
    }

    @Override
    public long wallClock() {
        return clocks.wallClock();
    }

    @Override
    public long draw(int purpose) {
        SimThread thread = threads.running();
        if (thread == null) {
            throw new IllegalStateException("an invariant must not use random numbers: it may only read state");
        }
        long bits = thread.draw(purpose);
        log.fold(thread, Kind.DRAW, bits);
        return bits;
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable command, long delay, TimeUnit unit) {
        TimerEntry timer = stepper.clock.after(unit.toNanos(delay), command);
        // The JDK sets the timer after it has unmounted the thread, so no thread is running.
        SimThread waiting = stepper.stepping;
        if (waiting != null) {
            timeouts.waitBegins(waiting, unit.toNanos(delay), timer);
        }
        return timer;
    }

    @Override
    public SimProcess process() {
        return jvm.process();
    }

    @Override
    public Error refuse(String call) {
        return escapes.refuse(call);
    }

    @Override
    public DetsimNetwork network() {
        log.seedReads.add(SeedInput.IO);
        return escapes.requireNetwork();
    }

    @Override
    public boolean hasDisks() {
        return escapes.hasDisks();
    }

    @Override
    public DetsimFiles files() {
        return escapes.requireDisks();
    }

    @Override
    public void execute(Runnable task) {
        throw new IllegalStateException("internal error: the simulation's scheduler received a task: " + task);
    }
}

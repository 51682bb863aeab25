package dev.detsim.core.world;

import dev.detsim.Node;
import dev.detsim.core.driver.Calls;
import dev.detsim.core.driver.DiskStateLog;
import dev.detsim.core.driver.DriverContext;
import dev.detsim.core.driver.FaultImpacts;
import dev.detsim.core.driver.Host;
import dev.detsim.core.driver.Owner;
import dev.detsim.core.driver.PublishedPorts;
import dev.detsim.core.driver.Reason;
import dev.detsim.core.driver.WaitQueue;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.process.ErrorClock;
import dev.detsim.core.process.ProcessKilled;
import dev.detsim.core.random.Draws;
import dev.detsim.core.random.SeedInput;
import dev.detsim.core.time.TimerEntry;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.Operation;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.Point;
import dev.detsim.core.trace.SystemCall;
import dev.detsim.core.trace.ThreadStack;
import dev.detsim.core.trace.TraceEvent.Reach;
import dev.detsim.core.trace.Transfer;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.StackFinder;
import dev.detsim.core.vm.Stepper;
import dev.detsim.core.vm.ThreadQueue;
import dev.detsim.core.vm.Threads;
import dev.detsim.core.world.diagnostics.EventLog;
import dev.detsim.core.world.diagnostics.Outcome;
import dev.detsim.core.world.diagnostics.RunLog;
import dev.detsim.core.world.diagnostics.SentValues;
import dev.detsim.core.world.injection.Effects;
import dev.detsim.core.world.lifecycle.Nodes;
import dev.detsim.core.world.lifecycle.Processes;
import java.lang.ref.Reference;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import jdk.internal.access.JavaNioAccess;
import jdk.internal.access.SharedSecrets;
import org.jspecify.annotations.Nullable;

/** The implementation of {@link DriverContext}. */
final class WorldContext implements DriverContext {
    /** The calls that can come between a write and its fsync. */
    private static final Set<SystemCall> IN_BURST = EnumSet.of(SystemCall.APPEND, SystemCall.OVERWRITE,
            SystemCall.TRUNCATE, SystemCall.LOOKUP, SystemCall.OTHER_DISK, SystemCall.FSYNC);

    private static final Reason WORKS = new Reason("simulated disk or network latency", false);
    private static final JavaNioAccess BUFFERS = SharedSecrets.getJavaNioAccess();
    private final PublishedPorts publishedPorts = new PublishedPorts();
    private final RunOptions options;
    private final Threads threads;
    private final Stepper stepper;
    private final SchedulingPoints points;
    private final ProgramClocks clocks;
    private final Effects effects;
    private final Processes processes;
    private final Nodes nodes;
    private final RunLog log;
    private final EventLog events;
    private final Outcome outcome;
    private final WaitQueue working;
    private final SentValues sentValues;

    WorldContext(RunOptions options, Threads threads, Stepper stepper, SchedulingPoints points, ProgramClocks clocks,
            Effects effects, Processes processes, Nodes nodes, RunLog log, EventLog events, Outcome outcome) {
        this.options = options;
        this.threads = threads;
        this.stepper = stepper;
        this.points = points;
        this.clocks = clocks;
        this.effects = effects;
        this.processes = processes;
        this.nodes = nodes;
        this.log = log;
        this.events = events;
        this.outcome = outcome;
        sentValues = new SentValues(options, events, threads);
        working = new ThreadQueue(threads, stepper.clock, () -> WORKS, true);
    }

    @Override
    public RunPlan plan() {
        return options.plan();
    }

    @Override
    public DiskStateLog diskStates() {
        return effects.diskStates;
    }

    @Override
    public Calls calls() {
        return effects.seenByDrivers;
    }

    @Override
    public FaultImpacts impacts() {
        return log.symptoms.faults;
    }

    @Override
    public long now() {
        return stepper.clock.now();
    }

    @Override
    public void showTime(long time) {
        clocks.show(time);
    }

    @Override
    public long wallClock() {
        return clocks.peekWallClock();
    }

    @Override
    public TimerEntry after(long delay, Runnable action) {
        return stepper.clock.after(delay, action);
    }

    @Override
    public Draws draws(String purpose) {
        return threads.seed.draws(purpose, SeedInput.IO);
    }

    @Override
    public Draws drawsForTiming(String purpose) {
        return new Draws(threads.seed.forTiming(), purpose);
    }

    @Override
    public void fold(Kind kind, long value) {
        log.fold(kind, value);
    }

    @Override
    public void fold(Kind kind, byte[] bytes, int from, int length) {
        log.fold(kind, bytes, from, length);
    }

    @Override
    public void fold(Kind kind, ByteBuffer bytes, int from, int length) {
        log.fold(kind, BUFFERS.getBufferBase(bytes), BUFFERS.getBufferAddress(bytes) + from, length);
        Reference.reachabilityFence(bytes);
    }

    @Override
    public void fail(Error error) {
        outcome.fail(error);
    }

    @Override
    public Owner process() {
        return processes.current();
    }

    @Override
    public List<Host> hosts() {
        return nodes.hosts();
    }

    @Override
    public PublishedPorts publishedPorts() {
        return publishedPorts;
    }

    @Override
    public Host hostNamed(String name) {
        return nodes.named(name);
    }

    @Override
    public Host hostAt(InetAddress address) {
        return nodes.at(address);
    }

    @Override
    public Host hostOf(Node node) {
        return nodes.hostOf(node);
    }

    @Override
    public <T> @Nullable T ask(String what, Supplier<T> question) {
        SimThread t = threads.running();
        if (t != null) {
            t.wholeSteps++;
        }
        try {
            return processes.spawnIn(processes.body(), question);
        } catch (ProcessKilled e) {
            throw e;
        } catch (RuntimeException | Error e) {
            outcome.fail(new IllegalStateException(what + " threw: " + e, e));
            return null;
        } finally {
            if (t != null) {
                t.wholeSteps--;
            }
        }
    }

    @Override
    public void point(Point at) {
        point(at, () -> "");
    }

    @Override
    public void point(Point at, Supplier<String> what) {
        point(at, at == Point.DISK ? SystemCall.OTHER_DISK : SystemCall.OTHER_NETWORK, what);
    }

    @Override
    public void point(SystemCall call, Supplier<String> what) {
        point(call.isOfDisk() ? Point.DISK : Point.NETWORK, call, what);
    }

    @Override
    public void operation(Host host, Operation operation, Supplier<String> what) {
        SimThread t = threads.running();
        if (t != null && effects.inject(t, host, operation, what)) {
            stepper.unwinder.endIfDead(t);
        }
    }

    private void point(Point at, SystemCall call, Supplier<String> what) {
        SimThread t = threads.running();
        if (t != null) {
            if (!IN_BURST.contains(call)) {
                t.endBurst();
            }
            effects.next(t, call, what);
            t.process.startUp().usesDevice(now());
            points.beforeEffect(t, at);
        }
    }

    @Override
    public BooleanSupplier burst() {
        SimThread t = threads.running();
        return t == null ? DriverContext.super.burst() : t.burst();
    }

    @Override
    public void setsTimeout(long nanos, long deadline) {
        SimThread t = threads.running();
        if (t != null) {
            effects.timeouts.announce(t, nanos, deadline);
        }
    }

    @Override
    public void listens() {
        SimThread t = threads.running();
        if (t != null) {
            t.process.startUp().listens(now());
        }
    }

    @Override
    public void moved() {
        SimThread t = threads.running();
        if (t != null) {
            t.state.moved();
        }
    }

    @Override
    public void stall(Runnable wait) {
        ErrorClock reaction = processes.current().errorClock();
        reaction.stall(now());
        try {
            wait.run();
        } finally {
            reaction.resume(now());
        }
    }

    @Override
    public void work(LongSupplier nanos) {
        SimThread t = threads.running();
        long time = t.makesRoom() ? nanos.getAsLong() : 0;
        if (time > 0 && !stepper.completesAtOnce(t, time)) {
            working.await(time, false);
        }
    }

    @Override
    public WaitQueue newWaitQueue() {
        return newWaitQueue(() -> Reason.UNKNOWN);
    }

    @Override
    public WaitQueue newWaitQueue(Supplier<Reason> reason) {
        return new ThreadQueue(threads, stepper.clock, reason, false);
    }

    @Override
    public WaitQueue newCallQueue(Reason reason) {
        return new ThreadQueue(threads, stepper.clock, () -> reason, true);
    }

    @Override
    public void timedOut(Supplier<Reason> waited) {
        if (events.isRecording()) {
            SimThread t = threads.running();
            Location location = new StackFinder(threads).whereabouts(t).locationWithCaller();
            events.add(Kind.TIMEOUT, t.process.host().name(), t,
                    () -> new Payload.Timeout(waited.get().words(), location));
        }
    }

    @Override
    public void sent(int peer, byte[] bytes, int offset, int length) {
        if (peer < 0 || length == 0) {
            return;
        }
        if (events.isRecording()) {
            sentValues.written(bytes, offset, length, nodes.hosts().get(peer).name());
        }
        points.sent(nodes, peer, bytes, offset, length);
    }

    @Override
    public void effective(String fault) {
        log.count("effective." + fault, 1);
    }

    @Override
    public LongConsumer counter(String name) {
        return log.counter(name);
    }

    @Override
    public void count(String counter, long delta) {
        log.count(counter, delta);
    }

    @Override
    public void emit(Kind kind, Supplier<Payload> payload) {
        if (events.keeps(kind)) {
            SimThread t = threads.running();
            events.add(kind, t == null ? "" : processes.current().host().name(), t, payload);
        }
    }

    @Override
    public void emit(Kind kind, int host, Supplier<Payload> payload) {
        if (events.keeps(kind)) {
            events.add(kind, nodes.hosts().get(host).name(), threads.running(), payload);
        }
    }

    @Override
    public boolean isRecording() {
        return events.isRecording();
    }

    @Override
    public void packet(int from, int to, long arrival, Supplier<Payload> detail) {
        if (events.isRecording()) {
            String peer = to < 0 ? "" : nodes.hosts().get(to).name();
            events.add(Kind.PACKET, nodes.hosts().get(from).name(), threads.running(), detail,
                    new Reach(peer, arrival));
        }
    }

    @Override
    public void transfers(@Nullable Transfer bytes) {
        events.transfers(bytes);
    }

    @Override
    public void link(Function<ThreadStack, Payload> payload) {
        SimThread t = threads.running();
        if (t != null && events.isTraced()) {
            DetsimMode.enterReal();
            try {
                events.addLink(t.process.host().name(), t,
                        payload.apply(new StackFinder(threads).stackOf(t, stepper.clock.steps())));
            } finally {
                DetsimMode.exitReal();
            }
        }
    }
}

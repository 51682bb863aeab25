package dev.detsim.core.world;

import static java.util.Objects.requireNonNull;

import dev.detsim.EscapeError;
import dev.detsim.Node;
import dev.detsim.UncaughtError;
import dev.detsim.core.access.WorldAccess;
import dev.detsim.core.access.WorldAccess.Phase;
import dev.detsim.core.driver.Host;
import dev.detsim.core.driver.InstalledDrivers;
import dev.detsim.core.node.SimNode;
import dev.detsim.core.node.SimNodes;
import dev.detsim.core.node.StatementFaults;
import dev.detsim.core.plan.ErrorReply;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.Threads;
import dev.detsim.core.world.diagnostics.EventLog;
import dev.detsim.core.world.diagnostics.Outcome;
import dev.detsim.core.world.diagnostics.RunLog;
import dev.detsim.core.world.diagnostics.Stalls;
import dev.detsim.core.world.injection.Effects;
import dev.detsim.core.world.injection.Handovers;
import dev.detsim.core.world.output.SharedOutput;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The implementation of {@link WorldAccess}. */
final class WorldIntegration implements WorldAccess {
    private final Threads threads;
    private final EventLog events;
    private final RunLog log;
    private final Escapes escapes;
    private final Outcome outcome;
    private final SimNodes nodes;
    private final Effects effects;
    private final Optional<Handovers> handovers;
    private final InstalledDrivers drivers;
    private final Function<String, StatementFaults> newStatementFaults;
    /** The number of calls in progress, which the watchdog reads from another thread. */
    private final AtomicInteger calls = new AtomicInteger();
    private List<String> suspects = List.of();

    WorldIntegration(Threads threads, EventLog events, SimNodes nodes, Effects effects, InstalledDrivers drivers,
            Optional<Handovers> handovers, RunLog log, Escapes escapes, Outcome outcome,
            Function<String, StatementFaults> newStatementFaults) {
        this.handovers = handovers;
        this.log = log;
        this.escapes = escapes;
        this.outcome = outcome;
        this.threads = threads;
        this.events = events;
        this.nodes = nodes;
        this.effects = effects;
        this.drivers = drivers;
        this.newStatementFaults = newStatementFaults;
    }

    @Override
    public <T> T call(Callable<T> call) throws Exception {
        threads.checkInside("WorldAccess");
        DetsimCarrier.current().home.hasLeftSimulation = true;
        return compute(call);
    }

    @Override
    public <T> T compute(Callable<T> call) throws Exception {
        threads.checkInside("WorldAccess");
        DetsimMode.enterReal();
        calls.incrementAndGet();
        DetsimCarrier.current().integrationCalls++;
        try {
            return call.call();
        } finally {
            DetsimCarrier.current().integrationCalls--;
            DetsimCarrier.current().keepRandomState();
            calls.decrementAndGet();
            DetsimMode.exitReal();
        }
    }

    @Override
    public void addToHash(long value) {
        threads.checkInside("WorldAccess");
        log.fold(Kind.PROCESS, value);
    }

    @Override
    public long nanoTime() {
        threads.checkInside("WorldAccess");
        return DetsimTimeHooks.nanoTime();
    }

    @Override
    public void awaitClockJump() {
        threads.checkInside("WorldAccess");
        requireNonNull(threads.running()).watchClock();
        LockSupport.park();
    }

    @Override
    public void print(String text) {
        threads.checkInside("WorldAccess");
        SharedOutput.ofProcess().print(text);
    }

    @Override
    public void count(String counter) {
        log.count(counter, 1);
    }

    @Override
    public void warn(String sentence) {
        threads.checkInside("WorldAccess");
        log.count(CounterNames.CONTAINER_NOTICE + sentence, 1);
    }

    @Override
    public EscapeError refuse(String what, String instead) {
        threads.checkInside("WorldAccess");
        return escapes.fail(new EscapeError(what, instead, false));
    }

    @Override
    public void fail(Throwable exception) {
        threads.checkInside("WorldAccess");
        SimThread thread = requireNonNull(threads.running());
        if (!thread.dead) {
            outcome.fail(new UncaughtError(thread.process.host().name(), thread.name(), exception));
        }
    }

    @Override
    public void usesRealFiles(Node node) {
        nodes.checked(Collections.singletonList(node)).getFirst().usesRealFiles();
    }

    /** A checker reaches no scheduling point, so the watchdog treats it like a call. */
    @Override
    public void check(Runnable check) {
        SimThread thread = threads.running();
        calls.incrementAndGet();
        try {
            if (thread == null) {
                check.run();
            } else {
                thread.runUnobserved(check);
            }
        } finally {
            calls.decrementAndGet();
        }
    }

    boolean isTraced() {
        return events.isTraced();
    }

    @Override
    public void suspect(List<String> operations) {
        threads.checkInside("WorldAccess");
        suspects = operations.stream().map(PlanText::test).distinct().toList();
    }

    @Override
    public boolean areNodesApart() {
        var network = drivers.network();
        return network != null && network.keepsNodesApart();
    }

    @Override
    public void drivesWorkload() {
        threads.checkInside("WorldAccess");
        effects.timeouts.ignore(requireNonNull(threads.running()));
    }

    @Override
    public void performs(String operation) {
        threads.checkInside("WorldAccess");
        handovers.ifPresent(own -> own.performs(requireNonNull(threads.running()), PlanText.test(operation)));
    }

    @Override
    public int scenario(int count) {
        threads.checkInside("WorldAccess");
        return effects.scenario(count);
    }

    List<String> suspects() {
        return suspects;
    }

    @Override
    public void timedOut(String operation, Thread thread) {
        threads.checkInside("WorldAccess");
        if (events.isTraced()) {
            new Stalls(threads, events).timedOut(operation, thread);
        }
    }

    @Override
    public void operationStarts(String client, String kind) {
        effects.timeouts.start();
        log.symptoms.operations.starts(client, kind);
    }

    @Override
    public void operationEnds(@Nullable Throwable exception) {
        log.symptoms.operations.ends(exception);
    }

    @Override
    public void operationThrew(String kind, Throwable exception, boolean isExpected) {
        log.symptoms.operations.threw(kind, exception, isExpected);
    }

    @Override
    public void operationTimedOut(String kind, Thread thread, boolean isExpected) {
        log.symptoms.operations.timedOut(kind, thread, isExpected);
    }

    @Override
    public void operationSucceeded() {
        effects.outages.throttle.operationSucceeded();
    }

    @Override
    public void throttleRecovery(Duration start, Duration end) {
        effects.outages.throttle.awaitsRecovery(start.toNanos(), end.toNanos());
    }

    @Override
    public void rescuedByTcp(String server, String problem) {
        log.symptoms.operations.rescuedByTcp(server, problem);
    }

    @Override
    public void staysBehind(String server, String problem) {
        log.symptoms.operations.staysBehind(server, problem);
    }

    @Override
    public boolean hasBrokenConnections() {
        var network = drivers.network();
        return network != null && !network.broken().isEmpty();
    }

    @Override
    public boolean areCrashesEnabled() {
        return effects.outages.areCrashesEnabled();
    }

    boolean isCalling() {
        return calls.get() > 0;
    }

    @Override
    public boolean isRecording() {
        return events.isRecording();
    }

    @Override
    public void emit(String type, String text) {
        add(type, text, false);
    }

    @Override
    public void highlight(String type, String text) {
        add(type, text, true);
    }

    private void add(String type, String text, boolean isHighlighted) {
        threads.checkInside("WorldAccess");
        if (type == null || type.isBlank() || text == null) {
            throw new IllegalArgumentException(
                    "event of type [" + type + "] with text [" + text
                            + "]: expected a type such as commit, and a text");
        }
        SimThread thread = requireNonNull(threads.running());
        events.add(Kind.INTEGRATION, thread.process.host().name(), thread,
                () -> new Payload.Custom(type, text, isHighlighted));
    }

    @Override
    public void operation(int number, String client, Phase phase, Supplier<String> text) {
        threads.checkInside("WorldAccess");
        SimThread thread = requireNonNull(threads.running());
        if (events.isRecording()) {
            DetsimMode.enterReal();
            try {
                events.add(Kind.CLIENT, thread.process.host().name(), thread,
                        () -> new Payload.ClientOperation(number, client,
                                Payload.ClientOperation.Stage.valueOf(phase.name()), text.get()));
            } finally {
                DetsimMode.exitReal();
            }
        }
    }

    @Override
    public SlowStatements slowStatements(Node server) {
        SimNode node = nodes.checked(Collections.singletonList(server)).getFirst();
        StatementFaults faults = node.statements().orElseGet(() -> newStatementFaults.apply(node.name()));
        node.runsStatements(faults);
        return faults;
    }

    @Override
    public Duration timeLimit() {
        return Duration.ofNanos(effects.outages.timeLimit());
    }

    @Override
    public Supplier<Optional<Outage>> allowLongOutage(Duration duration, Duration recovery, boolean isDurationSet) {
        threads.checkInside("WorldAccess");
        effects.outages.workloadStarts(duration.toNanos(), recovery.toNanos(), isDurationSet);
        return effects.outages::latest;
    }

    @Override
    public Supplier<List<String>> timeOutBrokenConnections() {
        threads.checkInside("WorldAccess");
        var network = drivers.network();
        if (network == null) {
            return List::of;
        }
        network.timeOutBroken();
        return network::broken;
    }

    @Override
    public Optional<String> pendingAbort(Node server) {
        return effects.calls.pendingAbort(server.name()).map(ErrorReply::code);
    }

    @Override
    public void aborted(Node server) {
        effects.calls.aborted(server.name());
    }

    @Override
    public boolean hasMain(Node node) {
        return nodes.checked(Collections.singletonList(node)).getFirst().hasMain();
    }

    @Override
    public String nodeName(InetAddress address) {
        for (Host host : nodes.hosts()) {
            if (host.address().equals(address)) {
                return host.name();
            }
        }
        return address.getHostAddress();
    }
}

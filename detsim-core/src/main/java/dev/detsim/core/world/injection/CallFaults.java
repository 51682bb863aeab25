package dev.detsim.core.world.injection;

import static java.util.Objects.requireNonNull;

import dev.detsim.Fault;
import dev.detsim.FaultKind;
import dev.detsim.core.driver.Calls;
import dev.detsim.core.driver.Calls.Caller;
import dev.detsim.core.driver.FaultImpacts;
import dev.detsim.core.driver.Host;
import dev.detsim.core.plan.ErrorReply;
import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.trace.CallError;
import dev.detsim.core.trace.CallPart;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.trace.Omission;
import dev.detsim.core.trace.Operation;
import dev.detsim.core.trace.SystemCall;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.Threads;
import dev.detsim.core.world.diagnostics.RunLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The error replies and errors of system calls that are in force, and what the network has told about a world's calls. */
public final class CallFaults implements Calls {
    private final Threads threads;
    private final RunLog log;
    private final CallErrors errors;
    private final ProgramTimeouts timeouts;
    private final List<Pending> pending = new ArrayList<>();
    private final Set<Route> routes = new LinkedHashSet<>();
    private final Set<Route> otherProtocols = new LinkedHashSet<>();
    private @Nullable Callers callers;
    private boolean surveysStubs;
    private boolean mayRejectRequests;
    private CallPart part = CallPart.OTHER;
    private String location = "";

    /** The nodes at the ends of some connections. */
    public record Route(String client, String server) {
    }

    private record Pending(String node, ErrorReply error, boolean isSingle, BooleanSupplier isCaller) {
    }

    CallFaults(Threads threads, RunLog log, CallErrors errors, ProgramTimeouts timeouts) {
        this.timeouts = timeouts;
        this.errors = errors;
        this.threads = threads;
        this.log = log;
    }

    /** Puts an error reply in force. A timed fault fails every call while it lasts, and any other fault fails one. */
    public Fault inject(FaultEvent fault, BooleanSupplier isCaller) {
        var added = new Pending(fault.targets().getFirst(), ErrorReply.numbered(fault.strength()), !fault.isTimed(),
                isCaller);
        pending.add(added);
        if (added.isSingle) {
            log.count(Omission.UNUSED_ERROR.counter(added.node), 1);
        }
        return () -> pending.remove(added);
    }

    /** Makes {@link #mayRejectRequests} true. It changes the run, so it must not depend on the faults that a plan lists. */
    public void expectRejections() {
        mayRejectRequests = true;
    }

    @Override
    public boolean mayRejectRequests() {
        return mayRejectRequests;
    }

    @Override
    public Optional<ErrorReply> takeError(Host client, Host server, boolean canReject) {
        for (Pending each : pending) {
            if (each.error.isHttp() && (each.node.equals(client.name()) || each.node.equals(server.name()))
                    && (canReject || !each.error.isRejection()) && each.isCaller.getAsBoolean()) {
                use(each);
                return Optional.of(each.error);
            }
        }
        return Optional.empty();
    }

    @Override
    public boolean hasCallErrors() {
        return !errors.isEmpty();
    }

    @Override
    public Optional<CallError> errorOf(SystemCall call, String peer) {
        return errors.isEmpty() ? Optional.empty()
                : errors.take(call, peer, () -> requireNonNull(threads.running()).process.host().number() != 0
                        || caller().map(Caller::isApplication).orElse(true));
    }

    @Override
    public void writesGrpc(Optional<Duration> left) {
        left.ifPresent(deadline -> timeouts.addDeadline(deadline.toNanos()));
        SimThread thread = threads.running();
        if (thread != null) {
            timeouts.ignoreEventLoops(thread);
        }
    }

    @Override
    public void hitsLimit() {
        log.symptoms.faults.addMomentary("limit of a resource", FaultImpacts.EVERYWHERE);
    }

    @Override
    public void sends(Object connection, Host peer) {
        SimThread thread = threads.running();
        if (thread != null) {
            log.symptoms.operations.waits.sends(thread, connection, peer);
        }
    }

    @Override
    public void reportsEnd(Object connection) {
        log.symptoms.operations.waits.reportsEnd(connection);
    }

    /** Returns the error with which a database server must abort a transaction. */
    public Optional<ErrorReply> pendingAbort(String server) {
        return abortOf(server).map(Pending::error);
    }

    /** Counts the {@link #pendingAbort} as injected. */
    public void aborted(String server) {
        abortOf(server).ifPresent(this::use);
    }

    private Optional<Pending> abortOf(String server) {
        return pending.stream().filter(each -> !each.error.isHttp() && each.node.equals(server)).findFirst();
    }

    private void use(Pending used) {
        log.count(CounterNames.EFFECTIVE + PlanText.name(FaultKind.ERROR_REPLY), 1);
        log.symptoms.faults.addMomentary("error reply", FaultImpacts.EVERYWHERE);
        if (used.isSingle) {
            log.count(Omission.UNUSED_ERROR.counter(used.node), -1);
            pending.remove(used);
        }
    }

    /** Starts or stops telling the application's calls from those of the test. This walks many stacks, but does not change the run. */
    public void surveyStubs(boolean isOn) {
        surveysStubs = isOn;
    }

    private Callers callers() {
        if (callers == null) {
            callers = new Callers();
        }
        return callers;
    }

    /** Notes that a thread has become runnable. {@code waker} is null if a timer or a packet is the cause. */
    @SuppressWarnings("ReferenceEquality")
    public void wakes(@Nullable SimThread waker, SimThread woken) {
        if (!errors.isEmpty()) {
            errors.wakes(woken);
        }
        if (surveysStubs && waker != null && waker == threads.running() && waker.process.host().number() == 0) {
            callers().handOver(waker, woken);
        }
    }

    @Override
    public Optional<Caller> caller() {
        return surveysStubs ? Optional.ofNullable(threads.running()).map(callers()::of) : Optional.empty();
    }

    @Override
    public void serves() {
        SimThread thread = threads.running();
        if (surveysStubs && thread != null) {
            callers().serves(thread);
        }
    }

    @Override
    public void skips(Caller caller) {
        log.count(Omission.OWN_CALL.counter(caller.location()), 1);
    }

    @Override
    public void writes(CallPart next, String description) {
        part = next;
        location = description;
    }

    /** Returns the role of the operation that is being passed. */
    public CallPart part(Operation operation) {
        return operation == Operation.SEND || operation == Operation.REPLY ? part : CallPart.OTHER;
    }

    /** Describes the operation that is being passed if it is a write of a gRPC call or of a call to a stub; else it returns an empty text. */
    String location(Operation operation) {
        return operation == Operation.SEND || operation == Operation.REPLY ? location : "";
    }

    @Override
    public void connects(Host client, Host server) {
        routes.add(new Route(client.name(), server.name()));
    }

    @Override
    public void usesOtherProtocol(Host client, Host server) {
        otherProtocols.add(new Route(client.name(), server.name()));
    }

    /** Returns the routes of all connections so far. */
    public Set<Route> routes() {
        return routes;
    }

    /** Returns the routes of the requests that were neither plain HTTP/1.1 nor plain gRPC. */
    public Set<Route> otherProtocols() {
        return otherProtocols;
    }
}

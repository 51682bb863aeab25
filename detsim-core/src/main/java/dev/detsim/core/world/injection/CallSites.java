package dev.detsim.core.world.injection;

import dev.detsim.core.driver.Calls;
import dev.detsim.core.plan.Exploration;
import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.process.SimProcess;
import dev.detsim.core.random.Draws;
import dev.detsim.core.trace.CallPart;
import dev.detsim.core.trace.CallSurvey;
import dev.detsim.core.trace.Disturbance;
import dev.detsim.core.trace.Operation;
import dev.detsim.core.trace.Survey;
import dev.detsim.core.trace.SystemCall;
import dev.detsim.core.vm.SimThread;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Lists the distinct call stacks of the targets' operations for a search. It works outside the simulation, so it cannot change a run.
 *
 * <p>
 * A program under test is searched at its own calls. A dependency, such as a database server, is searched at the requests of its clients, and at
 * its replies to them.
 */
public final class CallSites {
    /** A stall lasts at most this many times the mean duration of faults, if the test allows long outages. */
    private static final int LONGEST_STALL = 25;
    /** The counters and IDs in the name of a file. */
    private static final Pattern NUMBERS = Pattern.compile("\\b[a-f]*+\\d[0-9a-f]*+\\b|\\d++");

    private final boolean isWanted;
    private final boolean hasOnlyDependencies;
    private final long key;
    private final Operations operations;
    private final CallFaults calls;
    private final Outages outages;
    private final CallStacks stacks = new CallStacks();
    private final List<Disturbance> faults = new ArrayList<>();
    private final Map<Long, Site> sites = new LinkedHashMap<>();
    private final Map<String, Survey.Target> targets = new HashMap<>(); // never iterated
    /** The latest request to each node. */
    private final Map<String, Name> requests = new HashMap<>(); // never iterated
    /** The nodes that have made a call from code of the program. */
    private final Set<String> programs = new TreeSet<>();
    private @Nullable Limits limits;
    private long struck;
    /** The process whose call on a file has got the last fault. */
    private @Nullable SimProcess struckOnDisk;
    private Optional<CallSurvey.Sample> survivor = Optional.empty();

    /** What the faults in force leave room for. */
    public interface Limits {
        /** Returns whether no fault that has begun will still hit a node. */
        boolean isSettled();

        /** Returns whether the quorum holds if a node stops working now. */
        boolean mayDisable(String node);
    }

    private record Name(long id, Supplier<String> subject, boolean isReply, Supplier<String> location) {
    }

    private record Site(String subject, SystemCall call, String location, Map<String, Visits> byNode) {
    }

    /** The calls of one node at one site. */
    private static final class Visits {
        final List<CallSurvey.Sample> samples = new ArrayList<>(2);
        long count;
    }

    CallSites(RunOptions options, Operations operations, CallFaults calls, Outages outages) {
        isWanted = options.exploration().filter(own -> own.listing() == Exploration.Listing.CALL_SITES).isPresent();
        hasOnlyDependencies = options.plan().settings().get(PlanSettings.Option.TARGETS).isPresent();
        key = options.plan().key();
        this.operations = operations;
        this.calls = calls;
        this.outages = outages;
    }

    /** Returns whether a search wants the call sites of this run. */
    public boolean isWanted() {
        return isWanted;
    }

    /** Lists the calls of these nodes from now on, in place of any others. */
    public void watch(List<Survey.Target> nodes, Limits room) {
        stopWatching();
        nodes.forEach(target -> targets.put(target.node(), target));
        limits = room;
    }

    void stopWatching() {
        targets.clear();
    }

    /** Notes that a fault begins. */
    public void add(FaultEvent fault) {
        if (isWanted) {
            faults.add(fault);
        }
    }

    /** Lists the operation of a node that has just been counted. If a fault {@code isDue} there, only its site is noted. */
    void add(SimThread thread, String node, SystemCall call, Supplier<String> what, boolean isDue) {
        Survey.Target target = targets.get(node);
        if (target == null || call == SystemCall.AUXILIARY) {
            return;
        }
        Operation operation = thread.process.host().name().equals(node) ? call.operation() : Operation.REPLY;
        DetsimMode.enterReal();
        try {
            Name name = name(thread, target, call, operation, what);
            if (isDue) {
                struck = name == null ? 0 : name.id;
                struckOnDisk = call.isOfDisk() ? thread.process : null;
            } else if (name != null) {
                Set<Long> earlier = Objects.requireNonNullElseGet(thread.passedCallSites, HashSet::new);
                thread.passedCallSites = earlier;
                visit(name, target, call, operation, earlier.size());
                earlier.add(name.id);
            }
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Notes the {@link Operation#END} of a node, which has just been counted. */
    void addEnd(String node) {
        Survey.Target target = targets.get(node);
        if (target != null && struckOnDisk != null && struckOnDisk.alive() && struckOnDisk.host().name().equals(node)
                && Objects.requireNonNull(limits).isSettled()) {
            survivor = Optional.of(sample(target, Operation.END, Operations.END, false, 0));
        }
    }

    /** Returns null for an operation that gets no faults. */
    private @Nullable Name name(SimThread thread, Survey.Target target, SystemCall call, Operation operation,
            Supplier<String> what) {
        if (target.role() == Survey.Role.STUBS) {
            String location = calls.part(operation).isOfStub() ? calls.location(operation) : null;
            return location == null ? null : new Name(Draws.key(stacks.current().id(), location),
                    () -> "the calls to " + location, calls.part(operation) == CallPart.STUB_REPLY, () -> location);
        }
        if (operation == Operation.REPLY) {
            return request(thread, target);
        }
        CallStacks.Stack stack = isDependency(target) ? null : stacks.current();
        if (stack != null && !stack.frames().isEmpty()) {
            programs.add(target.node());
            if (!calls.location(operation).isEmpty()) {
                return grpcCall(calls.location(operation));
            }
            return new Name(Draws.key(stack.id(), call.name()),
                    () -> call.isOfDisk() ? fileIn(what.get()) : socketsOf(stack), false,
                    () -> word(call, stack, what) + " at " + stack.frames());
        }
        Name request = operation == Operation.SEND ? requests.get(target.node()) : null;
        return request == null ? null
                : new Name(Draws.mix(request.id), request.subject, true,
                        () -> "the reply to " + request.location.get());
    }

    /** A message between two programs under test has only the call site of its sender. */
    private @Nullable Name request(SimThread sender, Survey.Target receiver) {
        if (programs.contains(sender.process.host().name()) && programs.contains(receiver.node())) {
            return null;
        }
        CallStacks.Stack stack = stacks.current();
        Optional<Calls.Caller> caller = sender.process.host().number() == 0 ? calls.caller() : Optional.empty();
        if (stack.frames().isEmpty() && caller.isEmpty() || caller.filter(own -> !own.isApplication()).isPresent()) {
            requests.remove(receiver.node());
            return null;
        }
        String origin = caller.map(Calls.Caller::location).orElse("");
        String grpc = calls.location(Operation.REPLY);
        var name = !grpc.isEmpty() ? grpcCall(grpc) : new Name(Draws.key(stack.id(), "request " + origin),
                () -> origin.isEmpty() ? socketsOf(stack) : "the requests from " + origin,
                false,
                () -> "a request from " + (origin.isEmpty() ? stack.frames() : origin));
        requests.put(receiver.node(), name);
        return name;
    }

    /** The method of a gRPC call stands for its call site, which the stack of the writing thread does not show. */
    private static Name grpcCall(String location) {
        return new Name(Draws.key(0, location),
                () -> "the calls of " + location.substring(location.lastIndexOf(' ') + 1),
                false, () -> location);
    }

    /** Returns the first file in the description of a call, without its numbers. */
    private static String fileIn(String what) {
        return "the file "
                + NUMBERS.matcher(what.replaceFirst("^(look at|\\S+) ", "").replaceFirst(" -> .*", "")).replaceAll("*");
    }

    private static String socketsOf(CallStacks.Stack stack) {
        return "the sockets of " + stack.entry();
    }

    private boolean isDependency(Survey.Target target) {
        return hasOnlyDependencies || target.role() != Survey.Role.PROGRAM;
    }

    private static String word(SystemCall call, CallStacks.Stack stack, Supplier<String> what) {
        String detail = call.word().isEmpty() ? what.get() : call.word();
        return detail.isEmpty() ? stack.jdkCall() : Operations.callIn(detail);
    }

    /**
     * Keeps the first call of each node, and one of its later calls, each with the same probability. It also keeps the second append, because
     * a short write there leaves a partial record between two others.
     */
    private void visit(Name name, Survey.Target target, SystemCall call, Operation operation, int progress) {
        Site site =
                sites.computeIfAbsent(name.id,
                        _ -> new Site(name.subject.get(), call, name.location.get(), new TreeMap<>()));
        Visits visits = site.byNode.computeIfAbsent(target.node(), _ -> new Visits());
        long earlier = visits.count++;
        Limits room = Objects.requireNonNull(limits);
        int number = operations.reached(target.node());
        int most = call == SystemCall.APPEND ? 3 : 2;
        if ((visits.samples.size() < most || Long.remainderUnsigned(Draws.mix(key + name.id + number), earlier) == 0)
                && room.isSettled()) {
            if (visits.samples.size() == most) {
                visits.samples.removeLast();
            }
            visits.samples.add(sample(target, operation, site.location, name.isReply, progress));
        }
    }

    /** Describes the operation of a node that has just been counted. */
    private CallSurvey.Sample sample(Survey.Target target, Operation operation, String location, boolean isReply,
            int progress) {
        return new CallSurvey.Sample(
                new Survey.Target(target.node(), target.role(), target.kinds(), target.duration(),
                        operations.reached(target.node()),
                        List.of(new Survey.Visit(operation, calls.part(operation), location))),
                faults.size(), Objects.requireNonNull(limits).mayDisable(target.node()),
                target.duration() * (outages.areAllowed() ? LONGEST_STALL : Outages.LONGEST_ORDINARY), isReply,
                progress);
    }

    CallSurvey surveyed() {
        return !isWanted ? CallSurvey.NONE : new CallSurvey(sites.entrySet().stream().map(entry -> {
            var visits = entry.getValue().byNode.values();
            return new CallSurvey.CallSite(entry.getKey(), entry.getValue().subject, entry.getValue().call,
                    visits.stream().mapToLong(own -> own.count).sum(),
                    visits.stream().flatMap(own -> own.samples.stream()).toList());
        }).toList(), List.copyOf(faults), struck, limits != null, survivor);
    }
}

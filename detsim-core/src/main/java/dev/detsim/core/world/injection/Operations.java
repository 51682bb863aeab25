package dev.detsim.core.world.injection;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.core.driver.Host;
import dev.detsim.core.plan.Exploration;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.trace.CallPart;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.Operation;
import dev.detsim.core.trace.Survey;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.StackFinder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Counts the {@link Operation}s of each node, and lists them for an exhaustive search. */
public final class Operations {
    /** The location of an {@link Operation#END}. */
    static final String END = "the end of the faults";

    private final StackFinder stacks;
    private final CallFaults calls;
    private final boolean isListing;
    private final boolean listsErrorReplies;
    private final Map<String, int[]> counts = new HashMap<>(); // never iterated
    private final Map<Survey.Visit, Survey.Visit> shared = new HashMap<>(); // never iterated
    private final Map<String, Survey.Target> current = new HashMap<>(); // never iterated
    private final List<Survey.Target> targets = new ArrayList<>();
    /** The values of {@link #counts} by host number; null for a host without operations. */
    private int[][] countsByHost = new int[0][];

    Operations(RunOptions options, StackFinder stacks, CallFaults calls) {
        this.calls = calls;
        this.stacks = stacks;
        listsErrorReplies = options.exploration().filter(Exploration::listsErrorReplies).isPresent();
        isListing = options.exploration().filter(own -> own.listing() == Exploration.Listing.OPERATIONS).isPresent();
    }

    /** Counts an operation of a node, and returns its number. */
    int count(String node) {
        return ++counts.computeIfAbsent(node, _ -> new int[1])[0];
    }

    /** Does the same without a lookup by name. */
    void count(Host host) {
        int[] count = host.number() < countsByHost.length ? countsByHost[host.number()] : null;
        (count != null ? count : addHost(host))[0]++;
    }

    private int[] addHost(Host host) {
        if (host.number() >= countsByHost.length) {
            countsByHost = Arrays.copyOf(countsByHost, 2 * host.number() + 1);
        }
        int[] count = counts.computeIfAbsent(host.name(), _ -> new int[1]);
        countsByHost[host.number()] = count;
        return count;
    }

    /** Returns the number of operations that a node has had. */
    int reached(String node) {
        int[] count = counts.get(node);
        return count == null ? 0 : count[0];
    }

    /** Returns whether a search wants the operations of this run. */
    public boolean isListing() {
        return isListing;
    }

    /** Returns the faults of the test, plus those that a search adds. */
    public Faults searched(Faults enabled) {
        return isListing ? withErrorReplies(enabled) : enabled;
    }

    /** Adds error replies if a search asks for them. */
    public Faults withErrorReplies(Faults enabled) {
        return listsErrorReplies ? enabled.with(FaultKind.ERROR_REPLY) : enabled;
    }

    /** Lists the operations of a node from now on. */
    public void watch(String node, Survey.Role role, List<String> kinds, long duration) {
        var target = new Survey.Target(node, role, kinds, duration, reached(node) + 1, new ArrayList<>());
        current.put(node, target);
        targets.add(target);
    }

    /** Ends all lists. */
    void stopWatching() {
        current.clear();
    }

    /** Forgets the operations so far, because a fault has just been injected. */
    void restart() {
        var watched = targets.stream().filter(target -> current.get(target.node()) == target).toList();
        targets.clear();
        watched.forEach(target -> watch(target.node(), target.role(), target.kinds(), target.duration()));
    }

    /** Lists the operation that has just been counted, if its node is watched. Without {@code isLocated}, it is only a placeholder. */
    void list(SimThread thread, String node, Operation operation, Supplier<String> what, boolean isLocated) {
        Survey.Target target = isListing ? current.get(node) : null;
        if (target != null) {
            CallPart part = calls.part(operation);
            String location = !calls.location(operation).isEmpty() ? calls.location(operation)
                    : isLocated && target.role() != Survey.Role.STUBS ? locate(thread, operation, what.get()) : "";
            var visit = new Survey.Visit(operation, part, location);
            target.visits().add(shared.computeIfAbsent(visit, same -> same));
        }
    }

    /** File names are left out, because they may be new for each visit. */
    private String locate(SimThread thread, Operation operation, String what) {
        if (operation == Operation.END) {
            return END;
        }
        Location location = stacks.whereabouts(thread).locationWithCaller();
        String call = what.isEmpty() ? location.jdkCall().orElse("a network call")
                : operation == Operation.REPLY ? what : callIn(what);
        return new Location(Optional.empty(), location.frame(), location.caller()).after(call);
    }

    /** Returns the name of the call in the description of an operation. */
    static String callIn(String what) {
        return what.split(" ", 2)[0].replace("look", "lookup");
    }

    List<Survey.Target> surveyed() {
        return targets.stream()
                .map(target -> new Survey.Target(target.node(), target.role(), target.kinds(), target.duration(),
                        target.first(),
                        List.copyOf(target.visits())))
                .toList();
    }
}

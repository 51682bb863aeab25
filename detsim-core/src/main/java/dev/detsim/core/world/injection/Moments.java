package dev.detsim.core.world.injection;

import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.plan.Place;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.trace.Location;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.StackFinder;
import dev.detsim.core.vm.StackFinder.Call;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Counts by which lines of the program its nodes come to their effects. To look at a stack takes longer than most effects, so it is only
 * done where a plan names such places, or is about to.
 */
final class Moments {
    private static final int MOST_NAMED = 5;
    private final boolean isWanted;
    private final StackFinder stacks;
    private final List<Aim> placed;
    private final Map<String, Map<Place, Integer>> reached = new LinkedHashMap<>();

    /** A thread that is about to have an effect. */
    record Moment(Place place, String words) {
    }

    /**
     * What a plan binds to a place.
     *
     * @param line  how the plan says it
     * @param place the place
     * @param nodes those that may come to it
     */
    record Aim(String line, Place place, List<String> nodes) {
        /** A fault at a place. */
        static Aim of(FaultEvent fault) {
            return new Aim(PlanText.line(fault), fault.place().orElseThrow(), fault.targets());
        }
    }

    /** Those to which these are bound; {@code isWanted}: whether others are to be known, too. */
    Moments(StackFinder stacks, Stream<Aim> placed, boolean isWanted) {
        this.stacks = stacks;
        this.placed = new ArrayList<>(placed.toList());
        this.isWanted = isWanted || !this.placed.isEmpty();
    }

    /** Whether anybody wants to know where threads have effects. */
    boolean isWanted() {
        return isWanted;
    }

    /** The thread is about to have an effect, which is named by the method of the JDK that it calls; null if nobody wants to know where. */
    @Nullable
    Moment next(SimThread t, String node, UnaryOperator<String> what) {
        Call call = isWanted ? stacks.call(t).orElse(null) : null;
        if (call == null) {
            return null;
        }
        String named = what.apply(call.called());
        // A call of detsim's own API, such as Mailbox.send, passes through no method of the JDK that could name it.
        String effect = named.isEmpty() ? "call" : named;
        // Plans call each message to a node a reply.
        Place place = new Place(effect.startsWith("request ") ? "reply" : effect.split(" ", 2)[0], call.method(), 1);
        reached.computeIfAbsent(node, _ -> new LinkedHashMap<>()).merge(place, 1, Integer::sum);
        if (call.by().getClassName().equals("dev.detsim.servers.relay.Relay")) {
            return new Moment(place, "the server's next step"); // The relay's selector means nothing to users.
        }
        return new Moment(place, Location.isShown(call.by()) ? effect + " at " + Location.original(call.by()) : effect);
    }

    /** The number of the effect before which some nodes are. */
    Place numbered(Place place, List<String> nodes) {
        return place.at(nodes.stream().mapToInt(node -> count(node, place.at(1))).sum());
    }

    private int count(String node, Place place) {
        return reached.getOrDefault(node, Map.of()).getOrDefault(place, 0);
    }

    boolean isComing(Aim aim) {
        return placed.contains(aim);
    }

    /** Something has happened at its place. */
    void struck(Aim aim) {
        placed.remove(aim);
    }

    /** Whether all has happened. */
    boolean isOver() {
        return placed.isEmpty();
    }

    /** If the run was to be struck at a place to which it has never come: which one, and where it was instead. */
    Optional<String> missed() {
        return placed.stream().findFirst().map(aim -> {
            int came = numbered(aim.place(), aim.nodes()).number();
            return "the plan has [" + aim.line() + "], but " + (came == 0 ? "the run never reached that place"
                    : "the run reached that place only " + came + (came == 1 ? " time" : " times")) + ": "
                    + others(aim.nodes(), aim.place());
        });
    }

    private String others(List<String> nodes, Place place) {
        String simple = place.method().substring(place.method().lastIndexOf('.') + 1);
        String others =
                nodes.stream().flatMap(node -> reached.getOrDefault(node, Map.of()).keySet().stream()).distinct()
                        .sorted(Comparator.comparing((Place other) -> !other.method().endsWith("." + simple))
                                .thenComparing(other -> !other.effect().equals(place.effect())))
                        .limit(MOST_NAMED).map(other -> other.effect() + " in " + other.method())
                        .collect(Collectors.joining(", "));
        return others.isEmpty() ? "the target nodes made no network or disk calls"
                : "expected a place of this run, such as " + others;
    }
}

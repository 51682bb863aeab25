package dev.detsim.runner.explain;

import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.runner.explain.Comparison.Difference;
import dev.detsim.runner.explain.Dependences.Edge;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The events that explain a failure, ordered by one rule: the shorter an event's path of {@link Dependences} to a root, the sooner it is shown.
 *
 * <p>The roots are what the failing check read, the last events of the failing and the stuck threads, the events with a value that the failure
 * quotes, the injected faults and delays, the racing accesses, and the first differences from the passing run. Paths lead to causes. From an
 * injected event they also lead to its effects, as far as those are causes of the failure. An event counts as farther away if the passing run
 * has it too, unless an unusual event depends on it directly, and again for each time that a nearer one is the same.
 */
public final class CausalChain {
    // The lengths of a path's steps, by the event that they lead to.
    private static final int INVISIBLE = 1;
    private static final int DEPENDENCE = 8;
    private static final int PROGRAM_ORDER = 20;
    private static final int USUAL = 45;
    private static final int REPEATED = 10;
    /** Events that are farther away than this have no part in the failure. */
    private static final int FARTHEST = 70;
    /** More delays than this are what shrinking had no time to remove, and say nothing about the order of threads. */
    private static final int MOST_TELLING_DELAYS = 5;
    private static final int MOST_FINDINGS = 2;

    private final List<TraceEvent> events;
    private final Dependences dependences;
    private final Visibility visibility;
    private final Comparison comparison;
    private final Optional<Conflict> conflict;
    private final List<Difference> differences;
    private final int[] distances;
    private final BitSet roots = new BitSet();
    private final BitSet ancestors = new BitSet();
    private final List<Integer> ranked;
    /** Whether faults cause the failure, and no particular order of threads. */
    private final boolean isOfFaults;
    private final List<Recovery.Finding> findings;

    /**
     * An event of the chain.
     *
     * @param followsGap whether events of the chain between the previous row and this one are left out
     * @param instead    present for the first difference from the passing run: what that run has in its place
     */
    public record Row(TraceEvent event, boolean followsGap, Optional<TraceEvent> instead, String note) {
        /** Creates a row without a note. */
        public Row(TraceEvent event, boolean followsGap, Optional<TraceEvent> instead) {
            this(event, followsGap, instead, "");
        }

        /** Returns a row without gap, difference or note for each event. */
        public static List<Row> unmarked(List<TraceEvent> events) {
            return events.stream().map(event -> new Row(event, false, Optional.empty())).toList();
        }

        /** Returns a copy whose description ends with this text. */
        public Row noting(String text) {
            return new Row(event, followsGap, instead, text);
        }
    }

    private record Reached(int event, int distance) {
    }

    /** Finds the chain in the events of a run, which end with its failure. */
    public CausalChain(List<TraceEvent> events, Clues clues) {
        this.events = events;
        dependences = new Dependences(events);
        visibility = new Visibility(events);
        comparison = new Comparison(clues.passing());
        conflict =
                clues.pair().flatMap(pair -> Conflict.of(events, clues.isTwin() ? clues.passing() : List.of(), pair));
        differences = clues.pair().filter(_ -> clues.isTwin())
                .map(pair -> telling(comparison.differences(events, pair.second().step(), visibility::isVisible)))
                .orElse(List.of());
        distances = new int[events.size()];
        Arrays.fill(distances, Integer.MAX_VALUE);
        long delays =
                events.stream().filter(event -> event.kind() == Kind.HOLD_UP).map(TraceEvent::shape).distinct().count();
        boolean hasStory = clues.pair().isEmpty() && events.stream().anyMatch(TraceEvent::isFault);
        isOfFaults = hasStory && (delays == 0 || delays > MOST_TELLING_DELAYS);
        findings = new Recovery(events, clues.passing())
                .findings(index -> FaultStory.isTrouble(events.get(index)) && !comparison.isUsual(events.get(index)))
                .stream().limit(MOST_FINDINGS).toList();
        var start = new Roots(events, clues);
        var injected = start.injected();
        var decisive = Stream.of(start.symptoms().stream(), differences.stream().flatMap(this::withWriteThatItRead),
                conflict.isEmpty() ? start.aroundStop()
                        : IntStream.range(0, events.size()).filter(this::isRacing).boxed(),
                comparison.repeated(events).limit(1).boxed()).flatMap(all -> all).toList();
        Stream.concat(decisive.stream(), injected.stream()).forEach(roots::set);
        spread(decisive, 0, dependences::causesOf);
        spread(injected, INVISIBLE, dependences::causesOf);

        IntStream.range(0, events.size()).filter(i -> distances[i] < Integer.MAX_VALUE).forEach(ancestors::set);
        spread(injected, INVISIBLE, effects()::get);
        var leading = hasStory
                ? new FaultStory(events, comparison, visibility)
                        .ranked(start.symptoms().stream().filter(this::isVisible).toList(), findings)
                : List.<Integer>of();
        ranked = isOfFaults ? Stream.concat(leading.stream(), rank().stream()).distinct().toList()
                : FaultStory.inTurns(List.of(leading, rank()));
        leading.forEach(ancestors::set);
    }

    @SuppressWarnings("ReferenceEquality") // Equal events can occur twice in one step.
    private boolean isRacing(int index) {
        return conflict.filter(both -> both.first() == events.get(index) || both.second() == events.get(index))
                .isPresent();
    }

    private Stream<Integer> withWriteThatItRead(Difference difference) {
        int index = difference.index();
        return Stream.concat(Stream.of(index), dependences.lastForeignWrite(index).stream());
    }

    /** Returns the first difference, and the first few on other variables whose outcome the passing run never has. */
    private List<Difference> telling(List<Difference> all) {
        var variables = new HashSet<String>();
        return Stream
                .concat(all.stream().limit(1), all.stream().filter(one -> !comparison.isUsual(events.get(one.index()))))
                .filter(one -> variables.add(
                        events.get(one.index()).payload() instanceof Payload.Access access ? access.variable() : ""))
                .limit(Roots.MOST).toList();
    }

    /** Returns for each event its direct effects that have led to a root. */
    private List<List<Edge>> effects() {
        List<List<Edge>> effects = Stream.<List<Edge>>generate(ArrayList::new).limit(events.size()).toList();
        ancestors.stream().forEach(effect -> dependences.causesOf(effect)
                .forEach(edge -> effects.get(edge.event()).add(new Edge(effect, edge.isProgramOrder()))));
        return effects;
    }

    /** Dijkstra's algorithm. */
    private void spread(List<Integer> from, int distance, IntFunction<List<Edge>> edges) {
        var queue = new PriorityQueue<>(Comparator.comparingInt(Reached::distance).thenComparingInt(Reached::event));
        var done = new BitSet();
        from.forEach(root -> queue.add(new Reached(root, distance)));
        for (var next = queue.poll(); next != null; next = queue.poll()) {
            if (!done.get(next.event)) {
                done.set(next.event);
                distances[next.event] = Math.min(distances[next.event], next.distance);
                for (var edge : edges.apply(next.event)) {
                    queue.add(new Reached(edge.event(), next.distance + length(edge)));
                }
            }
        }
    }

    private int length(Edge edge) {
        if (!isVisible(edge.event())) {
            return edge.isProgramOrder() && events.get(edge.event()).kind() == Kind.ACCESS ? 0 : INVISIBLE;
        }
        // Routine work between two unusual events does not make them less related.
        int length = edge.isProgramOrder() ? PROGRAM_ORDER : DEPENDENCE;
        return comparison.isUsual(events.get(edge.event())) ? length / 4 : length;
    }

    /** Routine trouble, such as the timeout of an idle poll, also occurs in the passing run. */
    private boolean isVisibleAmongFaults(int index) {
        var event = events.get(index);
        return switch (event.payload()) {
            case Payload.Access access -> !Visibility.isInitializer(access.frame()) && visibility.isVisible(index)
                    && (roots.get(index) || comparison.hasOtherValue(event));
            case Payload.Wakeup _, Payload.Delay _, Payload.Preemption _ -> false;
            case Payload.DataLoss loss ->
                !loss.files().isEmpty() && findings.stream().allMatch(found -> found.loss().isEmpty());
            default -> visibility.isVisible(index) && !(FaultStory.isTrouble(event) && comparison.isUsual(event));
        };
    }

    private boolean isVisible(int index) {
        return isOfFaults ? isVisibleAmongFaults(index) : switch (events.get(index).kind()) {
            case ACCESS -> roots.get(index) || visibility.isVisible(index);
            case HOLD_UP -> roots.get(index);
            default -> visibility.isVisible(index);
        };
    }

    private List<Integer> rank() {
        Comparator<Integer> nearestFirst =
                Comparator.<Integer>comparingInt(i -> distances[i]).thenComparing(Comparator.reverseOrder());
        var visible = ancestors.stream().filter(this::isVisible).boxed().sorted(nearestFirst).toList();
        var exempt = (BitSet) roots.clone();
        visible.stream().filter(index -> !comparison.isUsual(events.get(index)))
                .flatMap(index -> dependences.causesOf(index).stream())
                .filter(edge -> !edge.isProgramOrder()).forEach(edge -> exempt.set(edge.event()));
        var seen = new HashMap<String, Integer>();
        for (int index : visible) {
            var event = events.get(index);
            int repeats = seen.merge(event.shape(), 1, Integer::sum) - 1;
            distances[index] += REPEATED * repeats + (!exempt.get(index) && comparison.isUsual(event) ? USUAL : 0);
        }
        return visible.stream()
                .filter(index -> distances[index] <= FARTHEST && (roots.get(index) || !isRepeatedAtOnce(index)))
                .sorted(nearestFirst).toList();
    }

    /** Returns whether an access is any but the last iteration of a loop that does nothing else. */
    private boolean isRepeatedAtOnce(int index) {
        var event = events.get(index);
        return event.kind() == Kind.ACCESS && index + 1 < events.size()
                && events.get(index + 1).place().equals(event.place())
                && events.get(index + 1).shape().equals(event.shape());
    }

    /** Returns the files whose state after a crash probably causes the failure, the likeliest first. */
    public List<Recovery.Finding> recovery() {
        return findings;
    }

    /** Returns the racing accesses, the earlier one first; empty if they were not recorded. */
    public List<TraceEvent> racingAccesses() {
        return conflict.map(both -> List.of(both.first(), both.second())).orElse(List.of());
    }

    /** Returns the nearest events that fit into so many lines, in the order of the run. */
    public List<Row> rows(int lines, ToIntFunction<Row> height) {
        var shown = new TreeSet<Integer>();
        int left = lines;
        for (int index : ranked) {
            int needed = height.applyAsInt(row(index, false));
            if (left > 0 && (needed <= left || roots.get(index))) {
                shown.add(index);
                left -= needed;
            }
        }
        return shown.stream().map(
                index -> row(index, IntStream.range(Objects.requireNonNullElse(shown.lower(index), index) + 1, index)
                        .anyMatch(i -> ancestors.get(i) && isVisible(i))))
                .toList();
    }

    private Row row(int index, boolean followsGap) {
        return new Row(events.get(index), followsGap,
                differences.stream().limit(1).filter(first -> first.index() == index).map(Difference::instead)
                        .findFirst());
    }
}

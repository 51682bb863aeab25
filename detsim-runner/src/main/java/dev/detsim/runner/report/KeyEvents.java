package dev.detsim.runner.report;

import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.Payload.ProcessChange.Transition;
import dev.detsim.core.trace.TraceEvent;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Selects the few events that fit on a console. Each event gets a rank, and the lowest ranks are shown: first an integration's highlight, faults and racing accesses,
 * then failed network calls and warnings, then the sends of a value that the failure names, and the events nearest to all those and to the failure. Noise gets no rank.
 */
final class KeyEvents {
    private static final int HIGHLIGHTED = -1;
    private static final int ESSENTIAL = 0;
    private static final int IMPORTANT = 1;
    private static final int CONTEXT = 2;
    private static final int MOST_ALIKE = 4;
    private static final int BEFORE = 8;
    private static final int AFTER = 3;
    private static final Pattern WARNING = Pattern.compile("\\b(WARN|WARNING|ERROR|SEVERE|FATAL)\\b");
    /** A line of ASCII art or a rule, as frameworks print when they start. */
    private static final Pattern BANNER = Pattern.compile("(?m)^[^\\p{L}\\p{N}\\n]{8,}$|^\\s*:: .* ::");
    private final List<TraceEvent> events;
    private final List<Integer> candidates;
    /** The index of the last highlighted event, or -1. No other is shown, because each takes many lines. */
    private final int highlighted;
    private final Map<Integer, Integer> ranks = new HashMap<>(); // sorted before use

    private KeyEvents(List<TraceEvent> events) {
        this.events = events;
        var started = new HashSet<String>();
        boolean isThreadsOnly = events.stream().allMatch(
                event -> event.kind() == Kind.STEP || event.kind() == Kind.HOLD_UP || event.kind() == Kind.OUTPUT);
        highlighted = IntStream.range(0, events.size()).filter(i -> isHighlighted(events.get(i))).max().orElse(-1);
        candidates = IntStream.range(0, events.size()).filter(i -> i == highlighted || !isHighlighted(events.get(i)))
                .filter(i -> !isFirstStart(events.get(i), started))
                .filter(i -> events.get(i).kind() == Kind.STEP ? isThreadsOnly : !isNoise(events.get(i))).boxed()
                .toList();
    }

    /** Returns at most {@code most} of these events, in their order. */
    static List<TraceEvent> select(List<TraceEvent> events, int most) {
        var key = new KeyEvents(events);
        key.rankAll();
        long extraLines = key.highlighted < 0 ? 0 : events.get(key.highlighted).detail().lines().count() - 1;
        return key.ranks.keySet().stream()
                .sorted(Comparator.<Integer>comparingInt(key.ranks::get).thenComparing(Comparator.reverseOrder()))
                .limit(Math.max(most - extraLines, Math.min(most, MOST_ALIKE))).sorted().map(events::get).toList();
    }

    private void rankAll() {
        // In a run that could not be shrunk, hundreds of delays would push out the faults.
        var disturbances = Stream.concat(last(TraceEvent::isDisturbance, 2 * MOST_ALIKE).stream(),
                last(event -> event.isDisturbance() && event.kind() != Kind.HOLD_UP, MOST_ALIKE).stream()).distinct()
                .toList();
        var sends = last(event -> event.payload() instanceof Payload.ValueSent, BEFORE);
        // A call that failed before the value existed is unrelated, such as a poll for a server that is still starting.
        var failedCalls = last(TraceEvent::isFailedCall, MOST_ALIKE).stream()
                .filter(i -> sends.isEmpty() || !disturbances.isEmpty() || i > sends.getLast()).toList();
        var accesses = last(event -> event.kind() == Kind.ACCESS, Integer.MAX_VALUE);
        // Beside a fault, delays usually only shift the timing, and the trigger lists them already.
        var faults = disturbances.stream().filter(i -> events.get(i).kind() != Kind.HOLD_UP).toList();
        var anchors = faults.isEmpty() ? disturbances : faults;
        disturbances.forEach(i -> rank(i, anchors.contains(i) || accesses.size() > 1 ? ESSENTIAL : CONTEXT + BEFORE));
        // If faults alone cause the failure, the accesses are only its symptom.
        boolean isFaultsOnly = !faults.isEmpty() && faults.size() == disturbances.size();
        accesses.forEach(i -> rank(i, !isFaultsOnly || i.equals(accesses.getFirst()) ? ESSENTIAL : CONTEXT + BEFORE));
        failedCalls.forEach(i -> rank(i, IMPORTANT));
        last(event -> event.kind() == Kind.WRITE, Integer.MAX_VALUE).forEach(i -> rank(i, IMPORTANT));
        sends.forEach(i -> rank(i, CONTEXT));
        if (highlighted >= 0) {
            rank(highlighted, HIGHLIGHTED);
        }
        last(event -> event.kind() == Kind.INTEGRATION, MOST_ALIKE).forEach(i -> rank(i, CONTEXT + 1));
        last(event -> event.kind() == Kind.PROCESS, MOST_ALIKE).forEach(i -> rank(i, CONTEXT));
        faults.forEach(this::rankWorkBefore);
        int firstFault = disturbances.isEmpty() ? 0 : disturbances.getLast();
        last(KeyEvents::isWarning, MOST_ALIKE).forEach(i -> rank(i, i > firstFault ? IMPORTANT : CONTEXT + AFTER));
        boolean isRace = !accesses.isEmpty() && faults.isEmpty();
        int distance = CONTEXT;
        for (int anchor : isRace ? List.<Integer>of() : anchors) {
            rankNeighbors(anchor, events.get(anchor).node(), distance);
            distance += 2;
        }
        failedCalls.reversed().stream().limit(1).forEach(anchor -> rankNeighbors(anchor, "", CONTEXT));
        var end = last(_ -> true, isRace ? 2 : disturbances.isEmpty() ? Integer.MAX_VALUE : BEFORE);
        IntStream.range(0, end.size())
                .forEach(i -> rank(end.get(i), CONTEXT + (failedCalls.isEmpty() ? AFTER : BEFORE) + i));
    }

    /** Ranks the events of a node, or of all nodes if the name is empty, by their distance from an event. */
    private void rankNeighbors(int anchor, String node, int rank) {
        var near = candidates.stream().filter(i -> node.isEmpty() || events.get(i).node().equals(node)).toList();
        int at = near.indexOf(anchor);
        for (int i = Math.max(0, at - BEFORE); i < Math.min(near.size(), at + 1 + BEFORE); i++) {
            rank(near.get(i), rank + Math.abs(i - at));
        }
    }

    /** Ranks what a real server did last before a fault struck it, which is the work that the fault may have undone. */
    private void rankWorkBefore(int fault) {
        candidates.reversed().stream().filter(i -> i < fault && events.get(i).kind() == Kind.INTEGRATION
                && events.get(i).node().equals(events.get(fault).node())).limit(2).forEach(i -> rank(i, IMPORTANT));
    }

    private void rank(int index, int rank) {
        ranks.merge(index, rank, Math::min);
    }

    /** Returns the indexes of the last matching events, the latest first. */
    private List<Integer> last(Predicate<TraceEvent> which, int most) {
        return candidates.reversed().stream().filter(i -> which.test(events.get(i))).limit(most).toList();
    }

    private static boolean isFirstStart(TraceEvent event, Set<String> started) {
        return event.payload() instanceof Payload.ProcessChange change && change.transition() == Transition.STARTED
                && started.add(event.node());
    }

    static boolean isHighlighted(TraceEvent event) {
        return event.payload() instanceof Payload.Custom custom && custom.isHighlighted();
    }

    private static boolean isWarning(TraceEvent event) {
        return event.kind() == Kind.OUTPUT && WARNING.matcher(firstLine(event)).find();
    }

    private static boolean isNoise(TraceEvent event) {
        return switch (event.payload()) {
            case Payload.DiskCall call -> call.effect() == Payload.DiskCall.Effect.DIRECTORY;
            case Payload.Routine _ -> true;
            case Payload.Text text -> event.kind() == Kind.OUTPUT && !isWarning(event)
                    && BANNER.matcher(Plain.line(text.text())).find();
            default -> false;
        };
    }

    private static String firstLine(TraceEvent event) {
        return Plain.line(event.payload().text().lines().findFirst().orElse(""));
    }
}

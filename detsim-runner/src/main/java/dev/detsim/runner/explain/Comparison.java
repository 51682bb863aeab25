package dev.detsim.runner.explain;

import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.TraceEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares the history of a failing run with that of the nearest passing run. */
final class Comparison {
    /** Objects are numbered in the order in which a report names them, which differs between two runs. Long numbers are mostly times. */
    private static final Pattern OBJECT_NUMBERS = Pattern.compile("#\\d+|\\d{7,}");

    private final List<TraceEvent> passing;
    private final Set<String> usual;
    private final Set<StackTraceElement> instructions;

    /**
     * An event of the failing run that the passing run does not have.
     *
     * @param instead what the same thread does in the passing run
     */
    record Difference(int index, TraceEvent instead) {
    }

    /** {@code passing} is empty if there is no such run. */
    Comparison(List<TraceEvent> passing) {
        this.passing = passing;
        instructions = passing.stream()
                .flatMap(event -> event.payload() instanceof Payload.Access access ? Stream.of(access.frame())
                        : Stream.empty())
                .collect(Collectors.toSet());
        usual = passing.stream().map(TraceEvent::shape).collect(Collectors.toSet());
    }

    /** Returns whether the passing run has an event of the same shape. Every run opens connections and receives bytes. */
    boolean isUsual(TraceEvent event) {
        return isPlainTraffic(event) || usual.contains(event.shape());
    }

    /** Returns whether an event is a new connection, or the arrival of bytes that were not decoded. */
    static boolean isPlainTraffic(TraceEvent event) {
        return event.payload() instanceof Payload.Arrival
                || (event.kind() == Kind.NETWORK && event.payload() instanceof Payload.Text);
    }

    /**
     * Returns the differences from this step on, before which the two runs are the same. A difference is an access or a statement that has
     * another value in the passing run, where its thread executes the same instruction for the same time.
     */
    List<Difference> differences(List<TraceEvent> failing, long step, IntPredicate isVisible) {
        var expected = new HashMap<List<Object>, Deque<TraceEvent>>();
        passing.stream().filter(event -> event.step() >= step)
                .forEach(event -> expected.computeIfAbsent(key(event), _ -> new ArrayDeque<>()).add(event));
        var found = new ArrayList<Difference>();
        for (int index = 0; index < failing.size(); index++) {
            var event = failing.get(index);
            var rest = event.step() >= step && isCompared(event) ? expected.get(key(event)) : null;
            var instead = rest == null ? null : rest.poll();
            if (instead != null && isVisible.test(index) && !text(event).equals(text(instead))) {
                found.add(new Difference(index, instead));
            }
        }
        return found;
    }

    /** Returns the index of the second occurrence of each statement or sent message that the passing run has exactly once, as after a retry. */
    IntStream repeated(List<TraceEvent> failing) {
        var expected = passing.stream().filter(Comparison::isRequest)
                .collect(Collectors.groupingBy(Comparison::text, Collectors.counting()));
        var seen = new HashMap<String, Integer>();
        return IntStream.range(0, failing.size()).filter(index -> isRequest(failing.get(index))
                && expected.getOrDefault(text(failing.get(index)), 0L) == 1
                && seen.merge(text(failing.get(index)), 1, Integer::sum) == 2);
    }

    static boolean isRequest(TraceEvent event) {
        return event.kind() == Kind.INTEGRATION
                || (event.payload() instanceof Payload.Message message && message.isSent());
    }

    /** Returns whether the passing run executes the line of an access, but never with its result. */
    boolean hasOtherValue(TraceEvent event) {
        return event.payload() instanceof Payload.Access access && instructions.contains(access.frame())
                && !isUsual(event);
    }

    private static boolean isCompared(TraceEvent event) {
        return event.kind() == Kind.ACCESS || event.kind() == Kind.INTEGRATION;
    }

    /** Returns the thread and the instruction of an access, or the thread and the kind of another event. */
    private static List<Object> key(TraceEvent event) {
        return !(event.payload() instanceof Payload.Access access) ? List.of(event.place(), event.kind())
                : List.of(event.place(), access.frame(),
                        OBJECT_NUMBERS.matcher(access.action()).replaceAll("").replaceFirst("[(=].*", ""));
    }

    private static String text(TraceEvent event) {
        return OBJECT_NUMBERS.matcher(event.payload().text()).replaceAll("");
    }
}

package dev.detsim.runner.cause;

import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.TraceEvent;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Compares the history of a failing run with that of the nearest passing run. */
final class Comparison {
    private static final Pattern NUMBERS = Pattern.compile("\\d+");
    /** Objects are numbered in the order in which a report names them, which differs between two runs. */
    private static final Pattern OBJECT_NUMBERS = Pattern.compile("#\\d+");

    private final List<TraceEvent> passing;
    private final Set<String> usual;

    /** {@code passing} is empty if there is no such run. */
    Comparison(List<TraceEvent> passing) {
        this.passing = passing;
        usual = passing.stream().map(Comparison::shape).collect(Collectors.toSet());
    }

    /** Returns the text of an event without its numbers, which is the same each time that a program takes the same path. */
    static String shape(TraceEvent event) {
        return NUMBERS.matcher(event.payload().text()).replaceAll("")
                + (event.payload() instanceof Payload.Access access ? access.frame().getLineNumber() : "");
    }

    /** Returns whether the passing run has an event of the same shape. */
    boolean isUsual(TraceEvent event) {
        return usual.contains(shape(event));
    }

    /**
     * The first event in which a thread of the failing run differs from the same thread of the passing run.
     *
     * @param instead what that thread does in the passing run
     */
    record Difference(int index, TraceEvent instead) {
    }

    /** Returns the first visible difference from this step on, before which the two runs are the same. */
    Optional<Difference> firstDifference(List<TraceEvent> failing, long step, IntPredicate isVisible) {
        var expected = new HashMap<String, Deque<TraceEvent>>();
        passing.stream().filter(event -> isCompared(event, step))
                .forEach(event -> expected.computeIfAbsent(event.place(), _ -> new ArrayDeque<>()).add(event));
        for (int index = 0; index < failing.size(); index++) {
            var event = failing.get(index);
            var rest = isCompared(event, step) ? expected.get(event.place()) : null;
            var instead = rest == null ? null : rest.poll();
            if (instead != null && isVisible.test(index) && !withoutObjectNumbers(event).equals(withoutObjectNumbers(instead))) {
                return Optional.of(new Difference(index, instead));
            }
        }
        return Optional.empty();
    }

    /** A call that is interrupted by a switch is recorded twice, so only its return is compared. */
    private static boolean isCompared(TraceEvent event, long step) {
        return event.step() >= step && !event.thread().isEmpty() && !event.isDisturbance() && event.kind() != Kind.PACKET
                && (event.kind() != Kind.LINK || event.payload() instanceof Payload.Thrown)
                && !(event.payload() instanceof Payload.Access access && access.action().startsWith("calls "));
    }

    private static String withoutObjectNumbers(TraceEvent event) {
        return OBJECT_NUMBERS.matcher(event.payload().text()).replaceAll("");
    }
}

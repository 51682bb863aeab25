package dev.detsim.runner.explain;

import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.ThreadStack;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.runner.explain.shrink.RacingPair;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The accesses to one variable that make two threads race.
 *
 * @param first  the access that comes first in the failing run
 * @param second the access of the stopped thread; it is that of the passing run if the failing run ends before it
 */
record Conflict(TraceEvent first, TraceEvent second) {
    /** Only this many accesses of each thread, counted from its decisive moment, are considered. */
    private static final int NEAR = 48;
    /** In these objects, each key or index is a variable of its own. */
    private static final Pattern KEYED_TYPE = Pattern.compile(
            "Concurrent\\w*(Map|Set)|.*KeySetView|.*Synchronized(Map|Set)|Hashtable|Atomic\\w+Array");
    /** The methods of those objects whose first argument is not a key. */
    private static final Pattern WITHOUT_KEY = Pattern.compile("forEach\\w*|\\w+All|containsValue");
    /** The methods that have changed nothing if they return false, and those that have not if they return null. */
    private static final Map<String, Pattern> UNCHANGED_BY_RESULT = Map.of(
            "false", Pattern.compile("\\w*ompareAndSet\\w*|add|offer|tryAcquire|complete|cancel"),
            "null", Pattern.compile("poll\\w*|remove"));

    /**
     * Returns the conflicting accesses that are nearest to the moment at which the stopped thread resumes. That moment may precede a lock, or an
     * access in code that is not traced, so the two accesses themselves need not be recorded.
     */
    static Optional<Conflict> of(List<TraceEvent> failing, List<TraceEvent> passing, RacingPair pair) {
        Predicate<TraceEvent> isResumed =
                event -> event.step() > pair.second().step() && isAccessOf(pair.second(), event);
        var before = failing.stream().takeWhile(isResumed.negate())
                .filter(event -> event.step() >= pair.second().step() && isAccessOf(pair.first(), event)).toList()
                .reversed().stream().limit(NEAR).toList();
        var after = firstSteps(failing, isResumed, 2);
        // The two runs number their objects differently, so only the names of the variables can be compared.
        return !after.isEmpty() ? nearest(before, after, Payload.Access::variable)
                : nearest(before, firstSteps(passing, isResumed, 1), access -> access.name().replaceAll("#\\d+", ""))
                        .filter(both -> both.isSameObjectIn(passing));
    }

    /** Returns false if the passing run shows that the first thread's line uses only other objects than the second access. */
    private boolean isSameObjectIn(List<TraceEvent> passing) {
        var variables =
                passing.stream().filter(event -> event.kind() == Kind.ACCESS && event.place().equals(first.place()))
                        .map(event -> (Payload.Access) event.payload())
                        .filter(access -> access.frame().equals(((Payload.Access) first.payload()).frame()))
                        .map(Payload.Access::variable).toList();
        return variables.isEmpty() || variables.contains(((Payload.Access) second.payload()).variable());
    }

    private static List<TraceEvent> firstSteps(List<TraceEvent> events, Predicate<TraceEvent> which, int steps) {
        var accesses = events.stream().filter(which).limit(NEAR).toList();
        var first = accesses.stream().map(TraceEvent::step).distinct().limit(steps).toList();
        return accesses.stream().filter(access -> first.contains(access.step())).toList();
    }

    private static Optional<Conflict> nearest(List<TraceEvent> before, List<TraceEvent> after,
            Function<Payload.Access, String> variable) {
        return IntStream.range(0, before.size() + after.size()).boxed()
                .flatMap(sum -> IntStream.rangeClosed(0, sum).filter(i -> i < before.size() && sum - i < after.size())
                        .mapToObj(i -> new Conflict(before.get(i), after.get(sum - i))))
                .filter(both -> both.conflicts(variable)).findFirst();
    }

    private static boolean isAccessOf(ThreadStack thread, TraceEvent event) {
        return event.kind() == Kind.ACCESS && event.place().equals(thread.place());
    }

    private boolean conflicts(Function<Payload.Access, String> variable) {
        return first.payload() instanceof Payload.Access one && second.payload() instanceof Payload.Access other
                && variable.apply(one).equals(variable.apply(other)) && !one.isOpaque() && !other.isOpaque()
                && (changes(one) || changes(other))
                && !(KEYED_TYPE.matcher(one.variable()).lookingAt() && key(one).isPresent() && key(other).isPresent()
                        && !key(one).equals(key(other)));
    }

    /** A call that may write has not done so if it reports that, as a failed compare-and-set does. */
    private static boolean changes(Payload.Access access) {
        return access.isWrite() && access.call()
                .flatMap(call -> call.result().map(UNCHANGED_BY_RESULT::get)
                        .filter(methods -> methods.matcher(call.method()).matches()))
                .isEmpty();
    }

    /** Returns the first argument of a call. */
    private static Optional<String> key(Payload.Access access) {
        return access.call().filter(call -> !WITHOUT_KEY.matcher(call.method()).matches())
                .flatMap(call -> call.arguments().stream().findFirst());
    }
}

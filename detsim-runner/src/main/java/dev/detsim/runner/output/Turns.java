package dev.detsim.runner.output;

import dev.detsim.core.trace.Payload;
import dev.detsim.runner.output.SeedReport.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** The turns of threads in a failing run, as places at which they can be stopped on a plain JVM. */
final class Turns {
    private static final String STEP = "STEP";
    /** What happens without another node, a network, a disk or a fault. */
    private static final Set<String> OF_THREADS = Set.of(STEP, "HOLD_UP", "OUTPUT", "ACCESS");
    private static final String TEST = "test";
    private static final String MAIN = "main";

    private Turns() {
    }

    /** Whether nothing but threads has a part in what happened. */
    static boolean isAll(List<Event> events) {
        return !events.isEmpty() && events.stream()
                .allMatch(event -> event.node().equals(TEST) && OF_THREADS.contains(event.kind()));
    }

    /** Where each turn begins, in their order, with all places of the line that may be meant. */
    static List<List<String>> of(List<Event> events, ClassLoader loader) {
        var turns = new ArrayList<List<String>>();
        var last = "";
        for (var event : events) {
            if (event.kind().equals(STEP)) {
                if (!event.thread().equals(last)) {
                    turns.add(places(event, loader));
                }
                last = event.thread();
            }
        }
        turns.removeIf(List::isEmpty);
        return turns;
    }

    /** None where a thread goes on within the JDK, or began before all others. */
    private static List<String> places(Event event, ClassLoader loader) {
        if (event.payload() instanceof Payload.ThreadResumed(var location) && location.caller().isEmpty()) {
            return location.frame().filter(frame -> frame.getLineNumber() > 0).stream().flatMap(frame -> LineCode
                    .places(loader, frame.getClassName(), frame.getMethodName(), frame.getLineNumber(),
                            location.jdkCall().orElse(""))
                    .stream().map(offset -> "%s at %s.%s:%d+%d".formatted(event.thread(), frame.getClassName(),
                            frame.getMethodName(), frame.getLineNumber(), offset)))
                    .toList();
        }
        return event.payload() instanceof Payload.ThreadStarted && !event.thread().equals(MAIN)
                ? List.of(event.thread() + " begins") : List.of();
    }

    /** Orders to try, the likeliest first: all turns begin at their likeliest places, then one of them at each of its others. */
    static List<List<String>> orders(List<List<String>> turns) {
        var likeliest = turns.stream().map(List::getFirst).toList();
        var orders = new ArrayList<List<String>>();
        orders.add(likeliest);
        for (int i = 0; i < turns.size(); i++) {
            int turn = i;
            turns.get(i).stream().skip(1).forEach(place -> orders.add(IntStream.range(0, turns.size())
                    .mapToObj(other -> other == turn ? place : likeliest.get(other)).toList()));
        }
        return orders;
    }
}

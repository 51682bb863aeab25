package dev.detsim.runner.explain;

import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.Payload.ClientOperation.Stage;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.runner.explain.shrink.RacingPair;
import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the events from which a {@link CausalChain} starts. Events are identified by their index. */
record Roots(List<TraceEvent> events, Clues clues) {
    /** Of each kind of root, only the last few count. */
    static final int MOST = 4;

    /** Returns the events that show the failure. */
    List<Integer> symptoms() {
        var ends = last(event -> event.payload() instanceof Payload.Failing, 1);
        long step = ends.stream().mapToLong(end -> events.get(end).step()).findFirst().orElse(Long.MAX_VALUE);
        return Stream.of(ends.isEmpty() ? lastOfEachThread() : List.of(thrownBefore(ends.getFirst())),
                last(event -> event.payload() instanceof Payload.Stuck && event.step() >= step, MOST),
                ends.stream().flatMap(end -> readByCheck(events.get(end))).toList(),
                checkedData(), anomalies(),
                last(event -> event.kind() == Kind.WRITE, MOST),
                last(event -> event.payload() instanceof Payload.Custom custom && custom.isHighlighted(), 1))
                .flatMap(List::stream).toList();
    }

    /** Returns the outcomes of the operations that a workload's check has named. */
    private List<Integer> anomalies() {
        var numbers = events.stream().map(TraceEvent::payload)
                .flatMap(payload -> payload instanceof Payload.ClientOperation operation
                        && operation.stage() == Stage.ANOMALY ? Stream.of(operation.number()) : Stream.empty())
                .collect(Collectors.toCollection(HashSet::new));
        return last(event -> event.payload() instanceof Payload.ClientOperation operation
                && operation.stage() != Stage.ANOMALY
                && numbers.remove(operation.number()), 2 * MOST);
    }

    /** Returns the events with the value that the failure quotes, or else the last changes of the collections that the check reads. */
    private List<Integer> checkedData() {
        var quoted = last(this::hasQuotedValue, 2 * MOST);
        return !quoted.isEmpty() ? quoted
                : last(event -> event.payload() instanceof Payload.Access access && access.isWrite()
                        && clues.fields().contains(access.name()), MOST);
    }

    /** Returns the accesses just before and after the stop of a racing thread, in the method in which it has stopped. */
    Stream<Integer> aroundStop() {
        return clues.pair().map(RacingPair::second).filter(stop -> !stop.frames().isEmpty()).stream().flatMap(stop -> {
            var own = last(
                    event -> event.place().equals(stop.place()) && event.payload() instanceof Payload.Access access
                            && access.frame().getMethodName().equals(stop.frames().getFirst().getMethodName()),
                    events.size());
            return Stream.concat(own.stream().filter(i -> events.get(i).step() == stop.step()).limit(1),
                    own.reversed().stream().filter(i -> events.get(i).step() > stop.step()).limit(1));
        });
    }

    /** Returns the injected events. In a run that could not be shrunk, hundreds of delays must not push out the faults. */
    List<Integer> injected() {
        return Stream.concat(
                last(event -> event.isDisturbance() && event.kind() != Kind.HOLD_UP
                        && !(event.payload() instanceof Payload.DataLoss loss && loss.files().isEmpty()), MOST)
                        .stream(),
                last(event -> event.kind() == Kind.HOLD_UP, MOST / 2).stream()).toList();
    }

    /** Returns the creation of the failure's exception if it was recorded, because what a thread does while it unwinds is no cause. */
    private int thrownBefore(int failure) {
        var lines = clues.frames().stream().map(Roots::line).collect(Collectors.toSet());
        return last(event -> event.place().equals(events.get(failure).place())
                && event.payload() instanceof Payload.Thrown thrown
                && thrown.location().frame().map(Roots::line).filter(lines::contains).isPresent(), 1)
                .stream().findFirst().orElse(failure);
    }

    /** A run that was not traced does not say which thread has failed. */
    private List<Integer> lastOfEachThread() {
        var seen = new HashSet<String>();
        return last(event -> event.kind() != Kind.STEP && seen.add(event.place()), MOST);
    }

    /** Returns the last reads on the lines of the failing stack. */
    private Stream<Integer> readByCheck(TraceEvent failure) {
        var seen = new HashSet<String>();
        var lines = clues.frames().stream().limit(MOST).map(Roots::line).toList();
        return last(event -> event.place().equals(failure.place()) && event.payload() instanceof Payload.Access access
                && lines.contains(line(access.frame())) && seen.add(access.variable()), MOST / 2).stream();
    }

    private static String line(StackTraceElement frame) {
        return frame.getClassName() + ":" + frame.getLineNumber();
    }

    private boolean hasQuotedValue(TraceEvent event) {
        return !(event.payload() instanceof Payload.Access access && !access.isWrite()) && event.kind() != Kind.LINK
                && clues.value().filter(value -> event.payload().text().contains('"' + value + '"')
                        || event.payload().text().contains('\'' + value + '\'')).isPresent();
    }

    /** Returns the last matching events, the latest first. */
    private List<Integer> last(Predicate<TraceEvent> which, int most) {
        return IntStream.iterate(events.size() - 1, i -> i >= 0, i -> i - 1).filter(i -> which.test(events.get(i)))
                .limit(most).boxed().toList();
    }
}

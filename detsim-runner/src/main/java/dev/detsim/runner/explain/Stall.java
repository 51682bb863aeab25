package dev.detsim.runner.explain;

import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.ThreadStack;
import dev.detsim.core.trace.TraceEvent;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Work that has never finished.
 *
 * @param event    the thread and what it waits for
 * @param progress its last network call, disk call or client operation
 */
public record Stall(Payload.Stalled event, Optional<TraceEvent> progress) {
    /** Returns the stall of an operation that a workload blames, or else that of a thread which is blocked when the run fails. */
    public static Optional<Stall> in(List<TraceEvent> events, List<String> suspects) {
        long fault = events.stream().filter(TraceEvent::isFault).mapToLong(TraceEvent::nanos).min().orElse(0);
        boolean hasOtherAnomaly = events.stream()
                .anyMatch(each -> each.payload() instanceof Payload.ClientOperation operation
                        && operation.stage() == Payload.ClientOperation.Stage.ANOMALY
                        && !operation.description().equals("stall"));
        // A thread that has waited since long before the fault is probably idle.
        return IntStream.range(0, events.size()).boxed()
                .flatMap(index -> events.get(index).payload() instanceof Payload.Stalled stalled
                        && !stalled.stack().frames().isEmpty()
                        && (stalled.operation().isEmpty()
                                ? suspects.isEmpty() && events.get(index).step() == events.getLast().step()
                                : suspects.contains(stalled.operation()) && !hasOtherAnomaly)
                                        ? Stream.of(new Stall(stalled, progress(events.subList(0, index), stalled)))
                                        : Stream.empty())
                .filter(stall -> !stall.isBetweenTasks())
                .min(Comparator.comparing((Stall stall) -> !stall.event.stack().node().equals("test"))
                        .thenComparing(stall -> stall.progress.isEmpty())
                        .thenComparingLong(stall -> fault == 0 ? 0 : Math.abs(stall.event.since() - fault)));
    }

    /** Returns whether the thread has done no I/O, and waits in the loop of its {@code run} method. */
    private boolean isBetweenTasks() {
        return event.operation().isEmpty() && progress.isEmpty()
                && ThreadStack.isInRunLoop(event.stack().frames().stream());
    }

    private static Optional<TraceEvent> progress(List<TraceEvent> earlier, Payload.Stalled stalled) {
        return earlier.reversed().stream()
                .filter(each -> each.isProgress() && each.place().equals(stalled.stack().place())).findFirst();
    }
}

package dev.detsim.runner.cause;

import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.TraceEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds the files that a restarted process has read, and that probably made it fail. */
public final class Recovery {
    /** Number of a thread's next exceptions and log lines that count as its reaction to a read. */
    private static final int REACTION = 3;

    private final List<TraceEvent> events;
    private final List<TraceEvent> passing;

    /**
     * A file or directory as recovery has found it.
     *
     * @param loss    what a power failure has done to it, as a sentence without its path
     * @param passing its state in the recovery of the passing run, if that is different
     */
    public record Finding(int index, TraceEvent event, Payload.RecoveryRead read, Optional<String> loss,
            Optional<String> passing) {
        boolean isUnusual() {
            return loss.isPresent() || passing.isPresent();
        }
    }

    Recovery(List<TraceEvent> events, List<TraceEvent> passing) {
        this.events = events;
        this.passing = passing.stream().filter(event -> event.payload() instanceof Payload.RecoveryRead).toList();
    }

    /** Returns one finding for each path, the likeliest cause first: it is damaged, trouble follows it, and it is read late. */
    List<Finding> findings(IntPredicate isTrouble) {
        var losses = new HashMap<String, List<String>>();
        var crashed = new HashSet<String>();
        var all = new LinkedHashMap<String, Finding>();
        for (int index = 0; index < events.size(); index++) {
            var event = events.get(index);
            if (event.payload() instanceof Payload.DataLoss loss) {
                losses.computeIfAbsent(event.node(), _ -> new ArrayList<>()).addAll(0, loss.files());
            } else if (isCrash(event)) {
                crashed.add(event.node());
            } else if (event.payload() instanceof Payload.RecoveryRead read && crashed.contains(event.node())) {
                var loss = losses.getOrDefault(event.node(), List.of()).stream()
                        .filter(line -> line.startsWith(read.path() + " "))
                        .map(line -> line.substring(read.path().length() + 1)).findFirst();
                all.merge(event.node() + read.path(), new Finding(index, event, read, loss, otherState(event, read)),
                        (earlier, later) -> earlier.read.isContent() && !read.isContent()
                                && earlier.read.state().equals(read.state()) ? earlier : later);
            }
        }
        var troubled = all.values().stream().map(Finding::index).filter(index -> causesTrouble(index, isTrouble))
                .collect(Collectors.toSet());
        boolean hasUnusual = all.values().stream().anyMatch(Finding::isUnusual);
        boolean hasCulprit = all.values().stream().anyMatch(each -> each.isUnusual() && troubled.contains(each.index));
        return all.values().stream().filter(each -> hasCulprit ? each.isUnusual() && troubled.contains(each.index)
                : hasUnusual ? each.isUnusual()
                        : troubled.contains(each.index)
                                || (each.read.isContent() && each.read.state().startsWith("has ")))
                .sorted(Comparator.comparing(Finding::isUnusual).thenComparing(each -> troubled.contains(each.index))
                        .thenComparing(each -> each.read.isContent() || each.loss.isPresent())
                        .thenComparingInt(Finding::index).reversed())
                .toList();
    }

    private static boolean isCrash(TraceEvent event) {
        return event.payload() instanceof Payload.ProcessChange change
                && change.transition() == Payload.ProcessChange.Transition.CRASHED;
    }

    private Optional<String> otherState(TraceEvent event, Payload.RecoveryRead read) {
        var states = passing.stream().filter(other -> other.node().equals(event.node()))
                .map(other -> (Payload.RecoveryRead) other.payload())
                .filter(other -> other.path().equals(read.path())).map(Payload.RecoveryRead::state).toList();
        return states.reversed().stream().findFirst().filter(_ -> !states.contains(read.state()));
    }

    /** Returns whether the reading thread throws, warns or fails before it turns to another file. */
    private boolean causesTrouble(int read, IntPredicate isTrouble) {
        var reader = events.get(read);
        return IntStream.range(read + 1, events.size())
                .filter(i -> events.get(i).thread().equals(reader.thread())
                        && events.get(i).node().equals(reader.node()))
                .takeWhile(i -> !(events.get(i).payload() instanceof Payload.RecoveryRead))
                .filter(i -> events.get(i).kind() != Kind.ACCESS
                        && !(events.get(i).payload() instanceof Payload.Wakeup))
                .limit(REACTION)
                .anyMatch(i -> isTrouble.test(i) || events.get(i).payload() instanceof Payload.Failing);
    }
}

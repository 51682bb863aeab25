package dev.detsim.runner.explain;

import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.Payload.DataLoss.LostChange;
import dev.detsim.core.trace.Payload.ProcessChange.Transition;
import dev.detsim.core.trace.TraceEvent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds the files that a restarted process has read, and that probably made it fail.
 *
 * <p>The first 1,000 lookups of each process are recorded. Files that lost data or differ from the passing run come first. That run has a kill in place of
 * the power failure, or the same fault just outside its window.
 */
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
        var all = lastReads();
        var troubled = all.stream().map(Finding::index).filter(index -> causesTrouble(index, isTrouble))
                .collect(Collectors.toSet());
        boolean hasUnusual = all.stream().anyMatch(Finding::isUnusual);
        boolean hasCulprit = all.stream().anyMatch(each -> each.isUnusual() && troubled.contains(each.index));
        return all.stream().filter(each -> hasCulprit ? each.isUnusual() && troubled.contains(each.index)
                : hasUnusual ? each.isUnusual()
                        : troubled.contains(each.index)
                                || (each.read.isContent() && each.read.state().startsWith("has ")))
                .sorted(Comparator.comparing(Finding::isUnusual).thenComparing(each -> troubled.contains(each.index))
                        .thenComparing(each -> each.read.isContent() || each.loss.isPresent())
                        .thenComparingInt(Finding::index).reversed())
                .toList();
    }

    /** Returns the last read of each path after a crash, with the loss that the path has had since the program last changed it. */
    private Collection<Finding> lastReads() {
        var losses = new HashMap<String, List<LostChange>>();
        var crashed = new HashSet<String>();
        var starts = new HashMap<String, Integer>();
        var all = new LinkedHashMap<String, Finding>();
        for (int index = 0; index < events.size(); index++) {
            var event = events.get(index);
            var lost = losses.computeIfAbsent(event.node(), _ -> new ArrayList<>());
            switch (event.payload()) {
                case Payload.DataLoss loss -> lost.addAll(0, loss.files());
                case Payload.DiskCall call when call.effect().changesContent() ->
                    lost.removeIf(loss -> changes(call, loss));
                case Payload.ProcessChange change when change.transition() == Transition.CRASHED ->
                    crashed.add(event.node());
                case Payload.ProcessChange change when change.transition() == Transition.STARTED ->
                    starts.put(event.node(), index);
                case Payload.RecoveryRead read when crashed.contains(event.node()) -> {
                    var loss = lost.stream()
                            .filter(each -> each.path().equals(read.path()) || each.path().equals(read.realPath()))
                            .map(LostChange::description).findFirst();
                    all.merge(event.node() + read.path(),
                            new Finding(index, event, read, loss, otherState(event, read)),
                            (earlier, later) -> moreTelling(earlier, later, starts.getOrDefault(event.node(), -1)));
                }
                default -> {
                }
            }
        }
        return all.values();
    }

    private static boolean changes(Payload.DiskCall call, LostChange loss) {
        return call.paths().stream().anyMatch(path -> (loss.path() + "/").startsWith(path + "/"));
    }

    /** A process that has found the damage and then written to the file has still recovered from the damaged state. */
    private static Finding moreTelling(Finding earlier, Finding later, int processStart) {
        boolean addsNothing =
                earlier.read.isContent() && !later.read.isContent() && earlier.read.state().equals(later.read.state())
                        && earlier.loss.equals(later.loss);
        boolean followsOwnWrite = earlier.index > processStart && earlier.loss.isPresent() && later.loss.isEmpty();
        return addsNothing || followsOwnWrite ? earlier : later;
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

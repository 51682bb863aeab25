package dev.detsim.runner.explain;

import dev.detsim.core.symptom.PrintedTrouble;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.TraceEvent;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Selects the events that tell how faults have led to a failure. Dependences alone do not find them, because much of the damage is something
 * that did not happen. The story has several strands, which take turns in getting a line. Events are identified by their index.
 */
final class FaultStory {
    /** Maximum number of events in one strand. */
    private static final int STRAND = 5;

    private final List<TraceEvent> events;
    private final Comparison comparison;
    private final Visibility visibility;
    private final int lastFault;
    /** The events after the first fault whose shape occurs neither earlier nor in the passing run. Warnings are listed as symptoms instead. */
    private final BitSet novel = new BitSet();

    /** Creates the story of a history that has a fault. */
    FaultStory(List<TraceEvent> events, Comparison comparison, Visibility visibility) {
        this.events = events;
        this.comparison = comparison;
        this.visibility = visibility;
        lastFault = IntStream.range(0, events.size()).filter(i -> events.get(i).isFault()).max().orElseThrow();
        var shapes = new HashSet<String>();
        boolean isAfterFault = false;
        for (int index = 0; index < events.size(); index++) {
            var event = events.get(index);
            isAfterFault |= event.isFault();
            novel.set(index,
                    event.kind() != Kind.ACCESS && visibility.isVisible(index) && !isWarning(event)
                            && shapes.add(gist(event))
                            && isAfterFault && !comparison.isUsual(event));
        }
    }

    /** An exception that is thrown again elsewhere, or a line that another thread prints too, is nothing new. */
    private static String gist(TraceEvent event) {
        return event.payload() instanceof Payload.Thrown thrown ? thrown.exception().replaceAll("\\d", "")
                : event.shape().lines().findFirst().orElse("").replaceAll("\\[[^]]*]", "");
    }

    /** Returns whether an event is an exception, an expired timeout, a failed connection or a warning. */
    static boolean isTrouble(TraceEvent event) {
        return event.payload() instanceof Payload.Thrown || event.isFailedCall() || isWarning(event);
    }

    private static boolean isWarning(TraceEvent event) {
        return event.kind() == Kind.OUTPUT
                && !PrintedTrouble.in(event.payload().text().lines().limit(2).toList()).isEmpty();
    }

    private boolean isNewTrouble(int index) {
        return novel.get(index) && isTrouble(events.get(index));
    }

    /** Returns the events, the most important first. */
    List<Integer> ranked(List<Integer> symptoms, List<Recovery.Finding> findings) {
        var trouble = novel.stream().filter(this::isNewTrouble).boxed().toList();
        var shapes = new HashSet<String>();
        var retries = comparison.repeated(events).filter(index -> index > lastFault).limit(2).boxed();
        var strands = Stream
                .of(faults(),
                        symptoms.stream()
                                .filter(i -> events.get(i).kind() != Kind.ACCESS || shapes.add(events.get(i).shape())),
                        interrupted(findings), beforeFirstFault(), trouble.stream(),
                        findings.isEmpty() ? Stream.concat(retries, after(lastFault).filter(this::isExchange))
                                : repairs(findings),
                        trouble.reversed().stream().limit(2),
                        findings.isEmpty() ? lastExchanges(symptoms) : Stream.<Integer>empty(),
                        novel.stream().boxed()
                                .filter(i -> !isNewTrouble(i) && (isExchange(i) || events.get(i).kind() == Kind.OUTPUT))
                                .limit(2))
                .map(strand -> strand.distinct().limit(STRAND).toList()).toList();
        // The data that the check reads comes before all else. Operations of clients are already in its message.
        var data = symptoms.stream().filter(i -> events.get(i).payload() instanceof Payload.ValueSent
                || (events.get(i).payload() instanceof Payload.Access access && access.isWrite()
                        && access.call().isPresent()))
                .limit(Roots.MOST);
        return Stream.concat(data, inTurns(strands).stream()).distinct().toList();
    }

    /** Returns the first event of each list, then the second of each, and so on. */
    static List<Integer> inTurns(List<List<Integer>> strands) {
        return IntStream.range(0, strands.stream().mapToInt(List::size).max().orElse(0)).boxed()
                .flatMap(turn -> strands.stream().flatMap(strand -> strand.stream().skip(turn).limit(1)))
                .distinct().toList();
    }

    /** Returns the first and last faults, and the end of the very last. */
    private Stream<Integer> faults() {
        var all = before(lastFault + 1)
                .filter(i -> events.get(i).isFault() && !(events.get(i).payload() instanceof Payload.DataLoss))
                .toList();
        return Stream.concat(inTurns(List.of(all, all.reversed())).stream().limit(Roots.MOST),
                after(lastFault).filter(i -> events.get(i).payload() instanceof Payload.FaultChange
                        || events.get(i).payload() instanceof Payload.ProcessChange).limit(1));
    }

    /** Returns the work that the last fault has interrupted. After a crash, that is the writing of the files that recovery has read. */
    private Stream<Integer> interrupted(List<Recovery.Finding> findings) {
        var fault = events.get(lastFault);
        boolean isOfDisk = !findings.isEmpty() || fault.payload() instanceof Payload.DiskCall;
        var shapes = new HashMap<String, Integer>();
        return Stream.concat(findings.stream().limit(1).flatMap(this::writes), before(lastFault).filter(i -> isOfDisk
                ? events.get(i).kind() == Kind.DISK && events.get(i).node().equals(fault.node())
                        && !events.get(i).thread().isEmpty()
                : isExchange(i)))
                .distinct().filter(i -> !isOfDisk || shapes.merge(events.get(i).shape(), 1, Integer::sum) <= 2);
    }

    /** Returns the last different requests before the first fault. The later faults may only be the test's own kills at its end. */
    private Stream<Integer> beforeFirstFault() {
        var shapes = new HashSet<String>();
        return after(-1).filter(i -> events.get(i).isFault()).limit(1)
                .filter(first -> events.get(first).nanos() < events.get(lastFault).nanos())
                .flatMap(this::before)
                .filter(i -> Comparison.isRequest(events.get(i)) && shapes.add(events.get(i).shape())).limit(2);
    }

    /** Returns the calls that have changed a file before the crash, also under its earlier names, the latest first. */
    private Stream<Integer> writes(Recovery.Finding finding) {
        var paths = new ArrayList<>(pathsOf(finding));
        var found = new ArrayList<Integer>();
        for (int index : before(Math.min(lastFault, finding.index())).toList()) {
            if (concerns(index, finding, paths)) {
                found.add(index);
                if (events.get(index).payload() instanceof Payload.DiskCall call
                        && call.effect() == Payload.DiskCall.Effect.RENAME) {
                    paths.add(call.paths().getFirst());
                }
            }
        }
        return found.stream();
    }

    private static List<String> pathsOf(Recovery.Finding finding) {
        return List.of(finding.read().path(), finding.read().realPath());
    }

    /** Returns whether an event is a call on one of these paths, on the node of a finding. */
    private boolean concerns(int index, Recovery.Finding finding, List<String> paths) {
        var event = events.get(index);
        return event.payload() instanceof Payload.DiskCall call && event.node().equals(finding.event().node())
                && !event.thread().isEmpty() && call.paths().stream().anyMatch(paths::contains);
    }

    /** Returns what recovery has done to the files that it found. */
    private Stream<Integer> repairs(List<Recovery.Finding> findings) {
        return after(lastFault).filter(i -> (novel.get(i) && events.get(i).kind() == Kind.DISK)
                || findings.stream().anyMatch(each -> concerns(i, each, pathsOf(each)))).limit(2);
    }

    /** Returns the messages that have led to the last symptom. */
    private Stream<Integer> lastExchanges(List<Integer> symptoms) {
        return before(symptoms.stream().max(Integer::compare).orElse(events.size())).takeWhile(i -> i > lastFault)
                .filter(this::isExchange).limit(3);
    }

    /** Returns whether an event is a statement, a sent message, a new connection, the arrival of undecoded bytes, or a client's operation. */
    private boolean isExchange(int index) {
        var event = events.get(index);
        return Comparison.isRequest(event) || event.kind() == Kind.CLIENT || Comparison.isPlainTraffic(event);
    }

    private Stream<Integer> before(int index) {
        return IntStream.iterate(index - 1, i -> i >= 0, i -> i - 1).filter(visibility::isVisible).boxed();
    }

    private Stream<Integer> after(int index) {
        return IntStream.range(index + 1, events.size()).filter(visibility::isVisible).boxed();
    }
}

package dev.detsim.runner.report;

import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Payload.Access;
import dev.detsim.core.trace.TraceEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Selects the reads and writes that explain a failure, from the thousands that a detailed run keeps. Events are identified by their index.
 *
 * <p>A delay matters because another thread uses the same state meanwhile. So the selection starts from the delayed thread's accesses
 * nearest to its delay, and takes those that conflict with an access during the delay: same variable, and at least one write. If no delay
 * has a conflict, it shows the latest history of the shared variables that the failing or blocked threads used last.
 */
final class Interleaving {
    private static final int MOST = 12;
    private static final int VARIABLES_PER_DELAY = 3;
    /** Accesses farther from a delay than this, counted in the delayed thread, are unlikely to be the reason for it. */
    private static final int NEAR = 12;
    private static final int HISTORY = 6;
    private final List<TraceEvent> events;
    private final List<Integer> accesses;
    /** The most important ones first. */
    private final Set<Integer> selected = new LinkedHashSet<>();

    private Interleaving(List<TraceEvent> events) {
        this.events = events;
        accesses = IntStream.range(0, events.size()).filter(i -> events.get(i).payload() instanceof Access).boxed()
                .toList();
    }

    /**
     * Returns the indexes of the accesses to show.
     *
     * @param failingFrames the program's frames in the exception, the innermost first
     * @param hasBlocked    whether threads were blocked when the run failed
     */
    static SortedSet<Integer> select(List<TraceEvent> events, List<StackTraceElement> failingFrames,
            boolean hasBlocked) {
        var interleaving = new Interleaving(events);
        IntStream.range(0, events.size()).filter(i -> events.get(i).kind() == Kind.HOLD_UP).boxed().toList().reversed()
                .forEach(interleaving::addConflicts);
        var onFailingLine = interleaving.onFailingLine(failingFrames);
        var failing = onFailingLine.filter(interleaving::isShared)
                .or(() -> failingFrames.isEmpty() ? Optional.empty() : interleaving.lastShared());
        if (interleaving.selected.isEmpty()) {
            interleaving.addHistory(failing.map(List::of)
                    .orElseGet(() -> hasBlocked ? interleaving.lastOfEachThread() : List.of()));
        }
        var result = new TreeSet<>(interleaving.selected.stream().limit(MOST).toList());
        failing.ifPresent(result::add);
        onFailingLine.filter(interleaving::isRacingRead).ifPresent(result::add);
        return result;
    }

    private void addConflicts(int delay) {
        var own = where(i -> isSameThread(i, delay));
        var before = own.stream().filter(i -> i < delay).toList().reversed().stream().limit(NEAR).toList();
        var after = own.stream().filter(i -> i > delay).limit(NEAR).toList();
        var during = where(i -> i > delay && (after.isEmpty() || i < after.getFirst()));
        var near = Stream.concat(before.stream(), after.stream())
                .sorted(Comparator.comparingInt(i -> i < delay ? before.indexOf(i) : after.indexOf(i))).toList();
        near.stream().filter(i -> during.stream().anyMatch(other -> conflict(i, other))).map(this::variable).distinct()
                .limit(VARIABLES_PER_DELAY).forEach(variable -> {
                    selected.addAll(on(variable, before).stream().limit(1).toList());
                    addEssential(on(variable, during));
                    addUntilWrite(on(variable, after));
                });
    }

    /** Of many accesses to one variable during a delay, the last write shows the change, and the one before it shows the decision. */
    private void addEssential(List<Integer> during) {
        var write = during.reversed().stream().filter(i -> access(i).isWrite()).findFirst();
        write.ifPresent(last -> {
            during.reversed().stream().filter(i -> i < last && isSameThread(i, last)).limit(2).forEach(selected::add);
            selected.add(last);
        });
        during.reversed().stream().limit(1).forEach(selected::add);
    }

    private void addUntilWrite(List<Integer> after) {
        after.stream().limit(1).forEach(selected::add);
        after.stream().filter(i -> access(i).isWrite()).limit(1).forEach(selected::add);
    }

    /** Adds the last writes to the variables of these accesses, and to the variables that their objects came from. */
    private void addHistory(List<Integer> seeds) {
        selected.addAll(seeds);
        var variables = new ArrayList<String>();
        for (int seed : seeds) {
            variables.add(variable(seed));
            access(seed).source().ifPresent(source -> {
                variables.add(source);
                on(source, where(i -> i < seed && isSameThread(i, seed))).reversed().stream().limit(1)
                        .forEach(i -> access(i).source().ifPresent(variables::add));
            });
        }
        int end = seeds.stream().max(Integer::compare).orElse(-1);
        where(i -> i < end && access(i).isWrite() && variables.contains(variable(i))).reversed().stream()
                .limit(HISTORY).forEach(this::addWrite);
    }

    /** Adds a write. If it follows a read that another thread's write has made stale, also adds that read and that write. */
    private void addWrite(int write) {
        selected.add(write);
        var earlier = on(variable(write), where(i -> i < write)).reversed();
        var between = earlier.stream().takeWhile(i -> !isSameThread(i, write)).toList().reversed();
        earlier.stream().skip(between.size()).findFirst()
                .filter(read -> !access(read).isWrite() && between.stream().anyMatch(i -> access(i).isWrite()))
                .ifPresent(read -> {
                    selected.add(read);
                    addEssential(between);
                });
    }

    /** Returns the last access on a line of the failing stack. */
    private Optional<Integer> onFailingLine(List<StackTraceElement> frames) {
        return accesses.reversed().stream()
                .filter(i -> frames.stream().anyMatch(frame -> isSameLine(frame, access(i).frame()))).findFirst();
    }

    /** Returns a recent access to a shared variable by the thread that ran last, which is the one that failed. */
    private Optional<Integer> lastShared() {
        return accesses.reversed().stream().limit(NEAR).filter(i -> isSameThread(i, accesses.getLast()) && isShared(i))
                .findFirst();
    }

    private static boolean isSameLine(StackTraceElement one, StackTraceElement other) {
        return one.getClassName().equals(other.getClassName()) && one.getLineNumber() == other.getLineNumber();
    }

    /** A read that comes too early has no conflict, because the run fails before the delayed thread writes. */
    private boolean isRacingRead(int index) {
        return !access(index).isWrite() && events.subList(0, index).stream()
                .anyMatch(event -> event.kind() == Kind.HOLD_UP && event.node().equals(events.get(index).node())
                        && !event.thread().equals(events.get(index).thread()));
    }

    private List<Integer> lastOfEachThread() {
        var seen = new TreeSet<String>();
        return accesses.reversed().stream().filter(i -> seen.add(events.get(i).place())).filter(this::isShared)
                .limit(VARIABLES_PER_DELAY).toList();
    }

    private boolean isShared(int index) {
        return accesses.stream().anyMatch(other -> conflict(index, other));
    }

    private boolean conflict(int one, int other) {
        return (access(one).isWrite() || access(other).isWrite()) && variable(one).equals(variable(other))
                && !isSameThread(one, other);
    }

    private List<Integer> on(String variable, List<Integer> indexes) {
        return indexes.stream().filter(i -> variable(i).equals(variable)).toList();
    }

    private List<Integer> where(IntPredicate condition) {
        return accesses.stream().filter(condition::test).toList();
    }

    private boolean isSameThread(int one, int other) {
        return events.get(one).place().equals(events.get(other).place());
    }

    private String variable(int index) {
        return access(index).variable();
    }

    private Access access(int index) {
        return (Access) events.get(index).payload();
    }
}

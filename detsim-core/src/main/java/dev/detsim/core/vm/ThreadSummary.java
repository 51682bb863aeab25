package dev.detsim.core.vm;

import dev.detsim.core.trace.ProgramFrames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The opening lines of a deadlock or time-limit message: the wait cycles, then the threads most likely to explain the
 * failure, then one line for all idle threads. Use it in real mode only.
 */
final class ThreadSummary {
    /** Maximum number of threads described individually. Threads in a cycle are described even beyond this limit. */
    private static final int MAX_THREADS = 4;
    private static final int MAX_FRAMES = 2;
    private static final int MAX_NAMES = 3;
    /** Maximum number of frames that identify the place at which a thread is stuck. Baseline entries depend on it. */
    private static final int MAX_PLACE_FRAMES = 5;
    /** A thread is dormant if it has not run for the run's time divided by this. */
    private static final int DORMANT_DIVISOR = 10;
    /** The methods that run a periodic task. */
    private static final Pattern RUNS_PERIODIC_TASK =
            Pattern.compile("FutureTask\\.runAndReset|TimerThread\\.mainLoop");
    /** The methods in which pool and timer threads wait for a task. Tomcat has its own ThreadPoolExecutor. */
    private static final Pattern AWAITS_TASK =
            Pattern.compile("ThreadPoolExecutor\\.getTask|ForkJoinPool\\.awaitWork|DelayScheduler\\.loop");

    private final OwnCode ownCode = new OwnCode();
    private final Map<SimThread, Entry> entries = new LinkedHashMap<>();

    /** The order in which threads are listed. */
    private enum Rank {
        IN_CYCLE, BLOCKS_OTHERS, IN_USER_CODE, IN_LIBRARY, IDLE
    }

    /**
     * One thread's part of the summary.
     *
     * @param activity the rest of the sentence that starts with the thread's name
     * @param place    the frames that tell where it is, innermost first
     * @param awaited  the thread that must act before this one can resume, if known
     * @param rank     the thread's rank, ignoring its relation to other threads
     */
    private record Entry(String activity, List<StackTraceElement> place, Optional<SimThread> awaited, Rank rank) {
        /** Returns the frames to show. */
        List<StackTraceElement> frames() {
            return place.stream().limit(MAX_FRAMES).toList();
        }
    }

    /** Threads with equal keys share their lines. */
    private record Key(String node, String activity, List<StackTraceElement> frames) {
    }

    private final Set<SimThread> inCycle = new LinkedHashSet<>();
    private final Set<SimThread> awaited = new HashSet<>(); // never iterated
    private final LockGraph locks;

    ThreadSummary(LockGraph locks) {
        this.locks = locks;
        WaitFinder finder = new WaitFinder(List.copyOf(locks.snapshots().keySet()), locks);
        locks.snapshots().forEach((thread, snapshot) -> {
            Wait wait = thread.state.isReady() && !thread.process.state().isPaused() ? null : finder.of(thread);
            Entry entry = entry(thread, snapshot, wait);
            entries.put(thread, entry);
            entry.awaited.ifPresent(awaited::add);
        });
    }

    /** Returns the summary. Every line ends with a line break. */
    String text() {
        StringBuilder text = new StringBuilder();
        for (List<SimThread> cycle : findCycles()) {
            text.append(Stream.concat(cycle.stream(), Stream.of(cycle.getFirst())).map(ThreadReport::name)
                    .collect(Collectors.joining(" -> ", "Wait cycle: ", "\n")));
        }
        List<SimThread> omitted = new ArrayList<>();
        int shown = 0;
        for (List<SimThread> group : groups()) {
            if (shown++ < MAX_THREADS || inCycle.contains(group.getFirst())) {
                describe(group, text);
            } else {
                omitted.addAll(group);
            }
        }
        List<SimThread> idle = entries.keySet().stream().filter(thread -> rank(thread) == Rank.IDLE).toList();
        return text + nameList("Other threads: ", omitted) + nameList("Idle threads: ", idle);
    }

    private Entry entry(SimThread thread, Snapshot snapshot, @Nullable Wait wait) {
        List<StackTraceElement> stack = Stream.of(snapshot.stack()).filter(StackFinder::isUsers).toList();
        ClassLoader loader = thread.visible().getContextClassLoader();
        List<StackTraceElement> outsideJdk = stack.stream().filter(frame -> !Whereabouts.isOfJdk(frame)).toList();
        List<StackTraceElement> own =
                outsideJdk.stream().filter(frame -> ownCode.has(frame.getClassName(), loader)).toList();
        // The innermost frame outside the JDK may belong to a library; the user's code follows it.
        List<StackTraceElement> frames = Stream.concat(outsideJdk.stream().limit(1),
                (own.isEmpty() ? outsideJdk : own).stream()).distinct().limit(MAX_PLACE_FRAMES).toList();
        boolean isIdle = wait != null && wait.whom().isEmpty() && (awaitsTask(stack) || wait.isIdle() && own.isEmpty());
        Rank rank = isIdle ? Rank.IDLE : own.isEmpty() ? Rank.IN_LIBRARY : Rank.IN_USER_CODE;
        int caller = outsideJdk.isEmpty() ? 0 : stack.indexOf(outsideJdk.getFirst());
        String call = caller == 0 ? "" : " in " + Whereabouts.method(stack.get(caller - 1));
        return wait == null ? new Entry("is runnable" + call, frames, Optional.empty(), rank)
                : new Entry("waits" + target(wait, snapshot.waitsFor(), call), frames, wait.whom(), rank);
    }

    /** Returns whether the stack is that of a pool thread that waits for its next task. */
    static boolean awaitsTask(List<StackTraceElement> stack) {
        return stack.stream().anyMatch(frame -> AWAITS_TASK.matcher(Whereabouts.method(frame)).matches());
    }

    /** A blocker from {@code java.util.concurrent} is an internal class that adds nothing to the name of the call. */
    private static String target(Wait wait, @Nullable Object blocker, String call) {
        if (!wait.what().isEmpty()) {
            return " for " + wait.what();
        }
        String type = blocker == null ? "" : blocker.getClass().getName();
        return type.isEmpty() || type.startsWith("java.util.concurrent.") ? call : call + " on a " + type;
    }

    /** Returns the cycles, each in wait order, and records their members. */
    private List<List<SimThread>> findCycles() {
        List<List<SimThread>> cycles = new ArrayList<>();
        Set<SimThread> visited = new HashSet<>(); // never iterated
        for (SimThread start : entries.keySet()) {
            List<SimThread> path = new ArrayList<>();
            SimThread next = start;
            while (next != null && visited.add(next)) {
                path.add(next);
                next = awaitedWithoutTimeout(next);
            }
            int first = path.indexOf(next);
            if (first >= 0) {
                cycles.add(path.subList(first, path.size()));
                inCycle.addAll(cycles.getLast());
            }
        }
        return cycles;
    }

    private @Nullable SimThread awaitedWithoutTimeout(SimThread thread) {
        Entry entry = entries.get(thread);
        Snapshot snapshot = locks.snapshots().get(thread);
        return entry == null || snapshot == null || snapshot.state() == Thread.State.TIMED_WAITING ? null
                : entry.awaited.orElse(null);
    }

    private Rank rank(SimThread thread) {
        return inCycle.contains(thread) ? Rank.IN_CYCLE
                : awaited.contains(thread) ? Rank.BLOCKS_OTHERS : entryOf(thread).rank;
    }

    /** Returns the threads that are not idle, most relevant first. Threads that wait alike form one group. */
    private List<List<SimThread>> groups() {
        Map<Key, List<SimThread>> groups = Stream.concat(inCycle.stream(), entries.keySet().stream()).distinct()
                .filter(thread -> rank(thread) != Rank.IDLE).sorted(Comparator.comparing(this::rank))
                .collect(Collectors.groupingBy(this::key, LinkedHashMap::new, Collectors.toList()));
        return List.copyOf(groups.values());
    }

    private Key key(SimThread thread) {
        Entry entry = entryOf(thread);
        return new Key(thread.process.host().name(), entry.activity, entry.frames());
    }

    private void describe(List<SimThread> group, StringBuilder text) {
        Entry entry = entryOf(group.getFirst());
        text.append(ThreadReport.name(group.getFirst()))
                .append(group.size() == 1 ? " " : " (and " + (group.size() - 1) + " more like it) ")
                .append(entry.activity).append('\n');
        entry.frames().forEach(frame -> text.append("    at ").append(frame).append('\n'));
    }

    private Entry entryOf(SimThread thread) {
        return Objects.requireNonNull(entries.get(thread));
    }

    private static String nameList(String label, List<SimThread> threads) {
        String more = threads.size() > MAX_NAMES ? " and " + (threads.size() - MAX_NAMES) + " more" : "";
        return threads.isEmpty() ? "" : threads.stream().limit(MAX_NAMES).map(ThreadReport::name)
                .collect(Collectors.joining(", ", label, more + "\n"));
    }

    /** Returns the frames that tell one deadlock from another: those of its cycles, or else of the threads that wait for no other thread. */
    List<StackTraceElement> deadlockFrames() {
        Stream<SimThread> culprits = !inCycle.isEmpty() ? inCycle.stream()
                : entries.keySet().stream()
                        .filter(thread -> rank(thread) != Rank.IDLE && entryOf(thread).awaited.isEmpty());
        return culprits.map(this::waitingFrames).sorted(Comparator.comparing(List::toString))
                .flatMap(List::stream).distinct().toList();
    }

    /** Returns the frames of the test's thread, and of the threads that it waits for. Those may be anywhere in a loop, so they get no lines. */
    List<StackTraceElement> testFrames() {
        List<Entry> chain = Stream.iterate(entries.values().stream().findFirst(), Optional::isPresent,
                last -> last.flatMap(Entry::awaited).map(entries::get)).limit(MAX_THREADS).flatMap(Optional::stream)
                .toList();
        return Stream.concat(chain.stream().limit(1).flatMap(entry -> entry.frames().stream()),
                chain.stream().skip(1).flatMap(entry -> entry.frames().stream()).map(ThreadSummary::withoutLine))
                .toList();
    }

    /**
     * Returns the places that tell one hang from another, whichever threads the test waits for: those of the cycles, or else of all stuck threads.
     * A thread with a timeout may be anywhere in a loop, and one that joins others may be at any of its joins, so these get no lines.
     */
    List<List<StackTraceElement>> stuckPlaces(long now) {
        Stream<SimThread> stuck = findCycles().isEmpty()
                ? entries.keySet().stream().filter(thread -> isStuck(thread, now)) : inCycle.stream();
        return stuck
                .map(thread -> entryOf(thread).place.stream().filter(ProgramFrames::isOfProgram)
                        .map(frame -> waitsForever(thread) && !joinsAnother(thread) ? frame
                                : withoutLine(frame))
                        .toList())
                .filter(place -> !place.isEmpty()).distinct().toList();
    }

    /** Leaves out what is a matter of chance: the queue behind a busy thread's lock, a periodic task that is running, and a library's work. */
    private boolean isStuck(SimThread thread, long now) {
        Entry entry = entryOf(thread);
        SimThread owner = locks.ownerOf(snapshotOf(thread).waitsFor());
        if (entry.rank == Rank.IDLE
                || (owner != null && entry.awaited.isPresent() && waitsForever(thread)
                        && entryOf(owner).rank != Rank.IDLE)) {
            return false;
        }
        boolean isDormant = now - thread.lastRan() >= now / DORMANT_DIVISOR;
        return entry.rank == Rank.IN_LIBRARY ? isDormant && waitsForever(thread)
                : isDormant || Stream.of(snapshotOf(thread).stack())
                        .noneMatch(frame -> RUNS_PERIODIC_TASK.matcher(Whereabouts.method(frame)).matches());
    }

    private boolean joinsAnother(SimThread thread) {
        return entryOf(thread).awaited.isPresent() && locks.ownerOf(snapshotOf(thread).waitsFor()) == null;
    }

    private boolean waitsForever(SimThread thread) {
        Thread.State state = snapshotOf(thread).state();
        return !thread.state.isReady() && (state == Thread.State.WAITING || state == Thread.State.BLOCKED);
    }

    private Snapshot snapshotOf(SimThread thread) {
        return Objects.requireNonNull(locks.snapshots().get(thread));
    }

    /** At a monitor, the interpreter reports another line than compiled code does. Such a thread therefore starts with a frame without a line. */
    private List<StackTraceElement> waitingFrames(SimThread thread) {
        List<StackTraceElement> frames = entryOf(thread).frames();
        boolean isBlocked = snapshotOf(thread).state() == Thread.State.BLOCKED;
        return Stream.concat(frames.stream().limit(isBlocked ? 1 : 0).map(ThreadSummary::withoutLine), frames.stream())
                .toList();
    }

    private static StackTraceElement withoutLine(StackTraceElement frame) {
        return new StackTraceElement(frame.getClassName(), frame.getMethodName(), frame.getFileName(), -1);
    }
}

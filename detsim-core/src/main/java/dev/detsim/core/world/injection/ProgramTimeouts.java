package dev.detsim.core.world.injection;

import dev.detsim.core.time.TimedWait;
import dev.detsim.core.time.TimerEntry;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.vm.SimThread;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Learns the program's timeouts from its timed waits and the deadlines of its gRPC calls, from the first call of {@code Sim.faults} or a
 * workload's first operation on.
 *
 * <p>A wait counts only if it ends early, which a sleep or the period of a timer does not. Many waits have a random length, or last for the rest
 * of an earlier timeout. A timeout is therefore a multiple of 10 ms that several waits have had, and more of them than have had all other lengths
 * up to the next multiple.
 */
public final class ProgramTimeouts {
    private static final long MILLI = 1_000_000;
    private static final long STEP = 10 * MILLI;
    /** A wait can be this many nanoseconds shorter than its timeout, because the program has read the clock twice, or has rounded down. */
    private static final long SLACK = MILLI;
    /** A longer wait stands for one without a limit. */
    private static final long LONGEST = 3_600_000 * MILLI;
    private static final int FEWEST_WAITS = 2;

    /** The waits that have ended early, by their length in steps. */
    private final Map<Long, Waits> lengths = new LinkedHashMap<>();
    private final Set<String> eventLoopPools = new TreeSet<>();
    private boolean isLearning;

    /** The number of waits that are as long as a multiple of the step, and of those between it and the next. */
    private static final class Waits {
        int exact;
        int longer;
    }

    /** Starts to learn. */
    public void start() {
        isLearning = true;
    }

    /** Declares that the timeouts of a thread are not the program's. */
    public void ignore(SimThread thread) {
        latestOf(thread).isIgnored = true;
    }

    /**
     * Declares that a thread and the others of its pool are gRPC's event loops. They wait for the rest of whichever timer is next, so often that
     * some lengths would look like timeouts by chance.
     */
    void ignoreEventLoops(SimThread thread) {
        if (!latestOf(thread).isIgnored) {
            ignore(thread);
            eventLoopPools.add(poolOf(thread));
            eventLoopPools.remove(""); // Virtual threads have no names.
        }
    }

    /** Returns the name of a thread without the number at its end. */
    private static String poolOf(SimThread thread) {
        String name = thread.visible().getName();
        int end = name.length();
        while (end > 0 && Character.isDigit(name.charAt(end - 1))) {
            end--;
        }
        return name.substring(0, end);
    }

    /** Notes the timeout of a wait in the kernel that a thread is about to begin. Its timer is late, so the timer does not show the timeout. */
    public void announce(SimThread thread, long timeout, long deadline) {
        if (learnsFrom(thread)) {
            TimedWait wait = latestOf(thread);
            count(wait);
            wait.length = timeout;
            wait.deadline = deadline;
            wait.isAnnounced = true;
        }
    }

    /** Notes that a thread begins a wait of so many nanoseconds. The timer is canceled if the wait ends early. */
    public void waitBegins(SimThread thread, long nanos, TimerEntry timer) {
        if (learnsFrom(thread)) {
            TimedWait wait = latestOf(thread);
            count(wait);
            wait.isIgnored |= !eventLoopPools.isEmpty() && eventLoopPools.contains(poolOf(thread));
            // A thread that was woken too early waits for the rest of its time.
            boolean hasSameDeadline = Math.abs(timer.at() - wait.deadline) <= SLACK;
            wait.timer = wait.isIgnored || (hasSameDeadline && !wait.isAnnounced) ? null : timer;
            wait.length = hasSameDeadline ? wait.length : nanos;
            wait.deadline = timer.at();
            wait.isAnnounced = false;
        }
    }

    /** Counts the last wait of a thread, unless a kill has ended it. */
    public void threadEnded(SimThread thread) {
        TimedWait wait = thread.timedWait;
        if (wait != null && !thread.dead) {
            count(wait);
        }
    }

    /** The test's own thread waits for the program, and only one run of a JVM executes a shared class initializer. */
    private boolean learnsFrom(SimThread thread) {
        return isLearning && thread.number != 0 && thread.isObserved() && !thread.dead;
    }

    private static TimedWait latestOf(SimThread thread) {
        if (thread.timedWait == null) {
            thread.timedWait = new TimedWait(-STEP);
        }
        return thread.timedWait;
    }

    /** Counts a call that has so many nanoseconds until its deadline. Its caller waits without a timeout, and a timer ends the call. */
    void addDeadline(long nanos) {
        if (isLearning) {
            count(nanos);
        }
    }

    private void count(TimedWait wait) {
        if (wait.timer != null && wait.timer.isCancelled()) {
            count(wait.length);
        }
        wait.timer = null;
    }

    private void count(long length) {
        if (length >= STEP - SLACK && length <= LONGEST) {
            long steps = (length + SLACK) / STEP;
            Waits waits = lengths.computeIfAbsent(steps, _ -> new Waits());
            if (length <= steps * STEP) {
                waits.exact++;
            } else {
                waits.longer++;
            }
        }
    }

    /** Returns the timeouts so far in nanoseconds, the shortest first. */
    public List<Long> known() {
        return lengths.entrySet().stream()
                .filter(length -> length.getValue().exact >= Math.max(FEWEST_WAITS, length.getValue().longer + 1))
                .map(length -> length.getKey() * STEP).sorted().toList();
    }

    /** Adds a counter for each timeout. */
    public void addTo(Map<String, Long> counters) {
        known().forEach(nanos -> counters.put(CounterNames.TIMEOUT + nanos / MILLI, 1L));
    }
}

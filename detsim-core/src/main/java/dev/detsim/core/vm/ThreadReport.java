package dev.detsim.core.vm;

import dev.detsim.Leftover;
import java.util.List;
import java.util.function.Function;

/**
 * The threads of a world, formatted for people: their stacks, what they wait for, and who owns that. Made while the
 * world does not run.
 */
public final class ThreadReport {
    private static final int FRAMES = 20;
    /** A busy thread may be deep inside a library, such as a logger, far from its loop. */
    private static final int FRAMES_OF_BUSY_THREAD = 50;
    private final LockGraph locks;
    private final int mostFrames;
    private final StringBuilder text = new StringBuilder();

    private ThreadReport(LockGraph locks, int mostFrames) {
        this.locks = locks;
        this.mostFrames = mostFrames;
    }

    /** Returns the error that {@code create} makes of a report on deadlocked threads. Its stack trace shows where they wait. */
    public static <T extends Throwable> T ofDeadlock(List<SimThread> threads, Function<String, T> create) {
        return error(threads, create, ThreadSummary::deadlockFrames);
    }

    /** Returns the error that {@code create} makes of a report on all threads. Its stack trace shows where the test waits. */
    public static <T extends Throwable> T ofTimeLimit(List<SimThread> threads, Function<String, T> create) {
        return error(threads, create, ThreadSummary::testFrames);
    }

    /** Returns the distinct places at which these threads are stuck at a virtual time in nanoseconds. Call it in real mode. */
    public static List<List<StackTraceElement>> stuckPlaces(List<SimThread> threads, long now) {
        return new ThreadSummary(new LockGraph(threads)).stuckPlaces(now);
    }

    /** The report has a short summary of these threads, an empty line, and a thread dump. */
    private static <T extends Throwable> T error(List<SimThread> threads, Function<String, T> create,
            Function<ThreadSummary, List<StackTraceElement>> frames) {
        DetsimMode.enterReal();
        try {
            LockGraph locks = new LockGraph(threads);
            ThreadReport dump = new ThreadReport(locks, FRAMES);
            locks.snapshots().forEach(dump::describe);
            ThreadSummary summary = new ThreadSummary(locks);
            T error =
                    create.apply(CarrierReport.of(locks.snapshots()) + summary.text() + "\nThread dump:\n" + dump.text);
            error.setStackTrace(frames.apply(summary).toArray(StackTraceElement[]::new));
            return error;
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** One thread that is given up; called by itself or while the world does not run. */
    public static Leftover leftover(Threads threads, SimThread t) {
        return new Leftover(name(t), stateOf(threads, t, FRAMES));
    }

    /** Returns the name, the state and the stack of a busy thread; called as {@link #leftover}. */
    public static String ofBusyThread(Threads threads, SimThread t) {
        return name(t) + " " + stateOf(threads, t, FRAMES_OF_BUSY_THREAD);
    }

    private static String stateOf(Threads threads, SimThread t, int mostFrames) {
        DetsimMode.enterReal();
        try {
            Snapshot s = Snapshot.of(t.vehicle());
            return s == null ? "has ended" : new ThreadReport(new LockGraph(threads.list()), mostFrames).state(s);
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Whether a thread owns any monitor; called as {@link #leftover}. */
    static boolean holdsMonitor(SimThread t) {
        DetsimMode.enterReal();
        try {
            Snapshot s = Snapshot.of(t.vehicle());
            return s != null && !s.owned().isEmpty();
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Its name, after that of its node. */
    public static String name(SimThread t) {
        return t.process.host().name() + "/" + t.name();
    }

    private String state(Snapshot s) {
        text.append(s.state()).append('\n');
        waitsFor(s);
        s.owned().stream().map(owned -> owned.getClass().getName()).distinct()
                .forEach(owned -> text.append("    holds ").append(owned).append('\n'));
        frames(s.stack());
        return text.toString().stripTrailing();
    }

    private void describe(SimThread t, Snapshot s) {
        text.append(name(t)).append(t.facade() == null ? " (virtual) " : " ")
                .append(t.process.state().isPaused() ? "paused" : s.state()).append('\n');
        waitsFor(s);
        frames(s.stack());
    }

    private void waitsFor(Snapshot s) {
        Object waitsFor = s.waitsFor();
        if (waitsFor != null) {
            text.append("    waits for ").append(what(waitsFor)).append(ownerOf(waitsFor)).append('\n');
        }
    }

    private static String what(Object waitsFor) {
        return switch (waitsFor) {
            case ThreadQueue queue -> queue.reason().words();
            case DetsimHolder holder -> "the static initializer of " + holder.typeName();
            default -> waitsFor.getClass().getName();
        };
    }

    private String ownerOf(Object waitsFor) {
        SimThread owner = locks.ownerOf(waitsFor);
        return owner == null ? "" : ", owned by " + name(owner);
    }

    private void frames(StackTraceElement[] stack) {
        int shown = 0;
        for (StackTraceElement e : stack) {
            if (shown < mostFrames && !isOurs(e)) {
                text.append("        at ").append(e).append('\n');
                shown++;
            }
        }
    }

    /** Whether a frame is not the program's, but of what runs it. */
    public static boolean isOurs(StackTraceElement e) {
        String c = e.getClassName();
        return DetsimOrigin.isHook(c) || DetsimOrigin.isCore(c) || c.startsWith("java.lang.VirtualThread")
                || c.startsWith("jdk.internal.vm.");
    }
}

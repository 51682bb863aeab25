package dev.detsim.core.vm;

import dev.detsim.core.driver.Reason;
import dev.detsim.core.schedule.Carriers;
import dev.detsim.core.schedule.ThreadState;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.ThreadStack;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import jdk.internal.misc.Unsafe;
import org.jspecify.annotations.Nullable;

/**
 * Finds out what threads wait for, and which thread would have to do something: the owner of a lock, a thread that is joined, or the one
 * that runs a task. To be used in real mode, while the world does not run or by a thread of it.
 */
public final class WaitFinder {
    private static final Unsafe U = Unsafe.getUnsafe();
    private static final Pattern IDLE = Pattern.compile(
            "Thread\\.sleep\\w*|TimeUnit\\.sleep|\\w*(Queue|Deque)\\.(take|poll)\\w*|\\w*Selector\\w*\\.select\\w*");
    private static final Pattern SLEEP = Pattern.compile("Thread\\.sleep\\w*|TimeUnit\\.sleep|LockSupport\\.parkNanos");
    private static final Pattern DRIVER = Pattern.compile("dev\\.detsim\\.workload\\.(WorkloadRun|Client|Session)");
    private static final Pattern IN_LOCK = Pattern.compile("in [\\w$.]*Lock\\.(lock|tryLock)");
    /** A thread that has slept this many times without progress is polling. */
    private static final int POLLS = 20;
    private static final long RUNNER = U.objectFieldOffset(FutureTask.class, "runner");
    private static final long SYNC_OF_LATCH = U.objectFieldOffset(CountDownLatch.class, "sync");
    private static final Class<?> READ_WRITE = type("java.util.concurrent.locks.ReentrantReadWriteLock$Sync");
    private static final long FIRST_READER = U.objectFieldOffset(READ_WRITE, "firstReader");
    private final List<SimThread> threads;
    private final LockGraph locks;
    private final OwnCode own = new OwnCode();

    /** Among these threads. */
    public WaitFinder(List<SimThread> threads) {
        this(threads, new LockGraph(threads));
    }

    /** Reuses a lock graph of the same threads. */
    WaitFinder(List<SimThread> threads, LockGraph locks) {
        this.threads = threads;
        this.locks = locks;
    }

    /** The wait of a thread; null if it has ended. */
    public @Nullable Wait of(SimThread t) {
        Snapshot seen = locks.snapshots().get(t);
        if (seen == null) {
            return null;
        }
        List<StackTraceElement> stack = Stream.of(seen.stack()).filter(StackFinder::isUsers).toList();
        int line = own.in(stack, t.visible().getContextClassLoader());
        String called = line <= 0 ? "" : Whereabouts.method(stack.get(line - 1));
        String place = line < 0 ? ""
                : (called.isEmpty() ? "at " : "in " + called + " at ") + Location.original(stack.get(line));
        String held = held(t.state, t.process.state().isPaused());
        if (!held.isEmpty()) {
            return Wait.of(t, null, held, place);
        }
        Object blocker = seen.waitsFor();
        return switch (blocker) {
            case ThreadQueue queue -> ofDevice(t, queue.reason(), place, isInRunLoop(t, stack));
            case FutureTask<?> task -> ofTask(t, task, place);
            case null, default -> {
                if (ThreadSummary.awaitsTask(stack)) {
                    yield new Wait(t, Optional.empty(), "", place, true);
                }
                if (isInHarness(seen) || t.watchesClock()) {
                    yield new Wait(t, Optional.empty(), "", "", true);
                }
                if (SLEEP.matcher(called).matches() && t.state.waitsSinceProgress() >= POLLS
                        && !isInRunLoop(t, stack)) {
                    yield Wait.of(t, null, Wait.POLLED, place);
                }
                Wait wait = ofThread(t, blocker, place, called);
                yield wait.whom().isEmpty() && seen.state() == Thread.State.TIMED_WAITING && isInRunLoop(t, stack)
                        ? new Wait(t, Optional.empty(), "", place, true) : wait;
            }
        };
    }

    /** Returns whether a library's thread is between two tasks. There, a wait for I/O or with a timeout is a wait for work. */
    private boolean isInRunLoop(SimThread t, List<StackTraceElement> stack) {
        return !isInOwnCode(t) && ThreadStack.isInRunLoop(stack.stream().filter(frame -> !Whereabouts.isOfJdk(frame)));
    }

    /** Returns whether the stack of a thread has a method of the project's own classes. */
    public boolean isInOwnCode(SimThread t) {
        Snapshot seen = locks.snapshots().get(t);
        return seen != null
                && Stream.of(seen.stack()).filter(StackFinder::isUsers).anyMatch(frame -> !Whereabouts.isOfJdk(frame)
                        && own.has(frame.getClassName(), t.visible().getContextClassLoader()));
    }

    /**
     * Returns whether a thread has left the code that took the lock of a wait. It waits for its pool's next task; or it runs none of the
     * project's own code, although that code takes the lock itself.
     */
    public boolean hasAbandoned(SimThread holder, Wait forLock) {
        Snapshot seen = locks.snapshots().get(holder);
        return seen != null && (ThreadSummary.awaitsTask(List.of(seen.stack())) || (!isInOwnCode(holder)
                && isInOwnCode(forLock.thread()) && IN_LOCK.matcher(forLock.place()).lookingAt()));
    }

    /** Returns the thread that owns the explicit lock for which a thread waits, even if it has ended; otherwise null. */
    public @Nullable Object ownerOfAwaitedLock(SimThread t) {
        Snapshot seen = locks.snapshots().get(t);
        return seen != null && seen.waitsFor() instanceof AbstractOwnableSynchronizer lock
                ? LockGraph.exclusiveOwner(lock) : null;
    }

    /** What keeps a thread that could go on; empty if it could not. */
    private static String held(ThreadState t, boolean isPaused) {
        if (isPaused) {
            return "its paused process to resume";
        }
        Carriers carriers = t.awaitsCarrier() ? t.carriers() : null;
        return t.isPutOff() ? "an injected delay to end"
                : carriers == null ? ""
                        : "a virtual-thread carrier (all " + carriers.size() + " are busy)";
    }

    private static Wait ofDevice(SimThread t, Reason reason, String place, boolean isInRunLoop) {
        return new Wait(t, Optional.empty(), reason.words(), place,
                !reason.isSuspect() && (reason.isIdle() || place.isEmpty() || isInRunLoop));
    }

    private Wait ofTask(SimThread t, FutureTask<?> task, String place) {
        Object runner = U.getReference(task, RUNNER);
        SimThread by = find(other -> other.visible() == runner);
        return Wait.of(t, by, by == null ? "a task that no thread has started"
                : "a task running in " + ThreadReport.name(by), place);
    }

    private Wait ofThread(SimThread t, @Nullable Object blocker, String place, String called) {
        return blocker == null ? ofPlace(t, place, called)
                : joined(t, blocker, place).or(() -> locked(t, blocker, place))
                        .orElseGet(() -> ofPlace(t, place, called));
    }

    private static Wait ofPlace(SimThread t, String place, String called) {
        return new Wait(t, Optional.empty(), "", place, place.isEmpty() || IDLE.matcher(called).matches());
    }

    private Optional<Wait> joined(SimThread t, Object blocker, String place) {
        Snapshot seen = locks.snapshots().get(t);
        if (seen == null || blocker instanceof Thread && !isInJoin(seen)) {
            return Optional.empty();
        }
        return Optional.ofNullable(find(other -> isEndOf(other, blocker)))
                .map(ending -> Wait.of(t, ending, ThreadReport.name(ending) + " to end", place));
    }

    /** A program may also lock a thread object, wait on it or park with it, and none of these waits for the thread to end. */
    private static boolean isInJoin(Snapshot seen) {
        return seen.state() != Thread.State.BLOCKED && Stream.of(seen.stack())
                .anyMatch(frame -> frame.getClassName().equals("java.lang.Thread")
                        && frame.getMethodName().equals("join"));
    }

    private Optional<Wait> locked(SimThread t, Object lock, String place) {
        SimThread owner = locks.ownerOf(lock);
        if (owner != null && owner != t) {
            return Optional.of(Wait.of(t, owner, what(lock) + ThreadReport.name(owner), place));
        }
        return Optional.ofNullable(READ_WRITE.isInstance(lock) ? reader(lock) : null).map(
                reader -> Wait.of(t, reader, what(lock) + "the reader " + ThreadReport.name(reader), place));
    }

    /** Describes a lock that one of the threads holds, with that thread; empty for any other object. */
    public Optional<String> heldLock(@Nullable Object lock) {
        return Optional.ofNullable(lock).flatMap(held -> Optional.ofNullable(locks.ownerOf(held))
                .or(() -> Optional.ofNullable(READ_WRITE.isInstance(held) ? reader(held) : null))
                .map(holder -> what(held) + ThreadReport.name(holder)));
    }

    /** One of those who have a lock for reading, if the lock knows. */
    private @Nullable SimThread reader(Object lock) {
        Object first = U.getReference(lock, FIRST_READER);
        return first == null ? null : find(other -> other.visible() == first);
    }

    private static String what(Object lock) {
        return switch (lock) {
            case DetsimHolder holder -> "the static initializer of " + holder.typeName() + ", running in ";
            case AbstractOwnableSynchronizer s -> "a " + lockName(s) + " held by ";
            case Class<?> type -> "the monitor of class " + type.getName() + " held by ";
            default -> "the monitor of a " + lock.getClass().getName() + " held by ";
        };
    }

    /** Returns {@code ReentrantLock} for its internal class {@code ReentrantLock$NonfairSync}, and so on. */
    private static String lockName(AbstractOwnableSynchronizer lock) {
        String name = lock.getClass().getName();
        return name.substring(name.lastIndexOf('.') + 1).replaceFirst("\\$\\w*Sync$", "");
    }

    /** Whether somebody who joins a thread waits for this object: itself, or the latch that a virtual one has. */
    private static boolean isEndOf(SimThread t, Object blocker) {
        if (blocker == t.facade()) {
            return true;
        }
        Object latch = t.termination();
        return latch != null && U.getReference(latch, SYNC_OF_LATCH) == blocker;
    }

    private static Class<?> type(String name) {
        try {
            return Class.forName(name);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    private @Nullable SimThread find(Predicate<SimThread> which) {
        return threads.stream().filter(which).findFirst().orElse(null);
    }

    /** Returns whether a frame is that of {@code Sim.eventually}. */
    public static boolean isEventually(StackTraceElement frame) {
        return frame.getMethodName().equals("eventually")
                && frame.getClassName().equals("dev.detsim.core.run.WorldSim");
    }

    /** Returns whether a thread waits in {@code Sim.eventually} or in a workload's driver, and not in code that these have called. */
    private static boolean isInHarness(Snapshot seen) {
        return Stream.of(seen.stack())
                .filter(frame -> isEventually(frame) || !(Whereabouts.isOfJdk(frame) || ThreadReport.isOurs(frame)))
                .limit(1).anyMatch(frame -> isEventually(frame) || DRIVER.matcher(frame.getClassName()).matches());
    }
}

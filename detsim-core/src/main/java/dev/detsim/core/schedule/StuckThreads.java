package dev.detsim.core.schedule;

import dev.detsim.core.time.Clock;
import org.jspecify.annotations.Nullable;

/**
 * Skips virtual time while all threads that can run are stuck, so that a livelock reaches the time limit in a bounded number of steps.
 *
 * <p>
 * The agent marks <em>retry loops</em>, in which no exit depends on a counter or an iterator. A thread in such a loop is stuck in two cases.
 * <ul>
 * <li>The loop is idempotent, and has made a million iterations.
 * <li>All its iterations have been alike, and it has spun or been woken a million times, while the world was never idle and no thread ran
 * outside such a loop. Without the last condition, the loop could be working off a backlog.
 * </ul>
 *
 * <p>
 * Time is skipped after each <em>round</em>, in which every ready thread has made a few more iterations and no other thread has run. So no
 * thread has a change yet to notice. A skip ends at the next timer, and a loop that reads the clock misses its deadline by a thousandth.
 */
final class StuckThreads {
    /** The number of iterations or waits after which a thread is stuck. */
    private static final int STUCK_AFTER = 1_000_000;
    /** A thread with fewer iterations in a row counts as making progress. */
    private static final int SHORTEST_STREAK = 16;
    private static final int ITERATIONS_PER_ROUND = 4;
    /** A skip is the time for which the threads have been stuck, divided by this. Ten minutes then take 10,000 rounds. */
    private static final int SKIP_DIVISOR = 1_024;
    private static final long SHORTEST_SKIP_NANOS = 100_000;
    /** Keeps the clock from overflowing in a run whose time limit is centuries. */
    private static final long LONGEST_SKIP_NANOS = 10_000_000_000L;

    private final Clock clock;
    private final ReadySet ready;
    /** Changes whenever a thread works outside a streak, or the world is idle. */
    private long progress;
    private long round;

    /** The state of one thread's streak of iterations. */
    static final class Streak {
        /** The thread's spin hints and wakeups, and the value of {@link StuckThreads#progress} for which that number is valid. */
        private long waits;
        private long progress;
        /** The latest virtual time at which the thread was not stuck. */
        private long stuckSince;
        /** The latest round in which it has run while it was stuck, and its iterations at the start of that round. */
        private long round = -1;
        private long iterations;

        private Streak(long now) {
            stuckSince = now;
        }
    }

    StuckThreads(Clock clock, ReadySet ready) {
        this.clock = clock;
        this.ready = ready;
    }

    /** Notes that the world has made progress, or has been idle. */
    void progressed() {
        progress++;
        round++;
    }

    /** Counts a spin hint or a wakeup in a thread's streak. */
    void waited(Streak streak) {
        streak.waits = waits(streak) + 1;
        streak.progress = progress;
    }

    /** Notes work of the running thread, and returns the nanoseconds that were skipped after it. */
    long worked(ThreadState thread) {
        long iterations = thread.retries();
        if (iterations >= SHORTEST_STREAK) {
            return retried(thread, iterations);
        }
        thread.retryStreak = null;
        progressed();
        return 0;
    }

    private long retried(ThreadState thread, long iterations) {
        Streak streak = thread.retryStreak == null ? new Streak(clock.now()) : thread.retryStreak;
        thread.retryStreak = streak;
        if ((thread.isInIdempotentLoop() ? iterations : waits(streak)) < STUCK_AFTER) {
            streak.stuckSince = clock.now();
            round++;
        } else if (streak.round != round) {
            streak.round = round;
            streak.iterations = iterations;
        } else if (afterRound(thread) != null) {
            return skip(streak.stuckSince);
        }
        return 0;
    }

    private long waits(Streak streak) {
        return streak.progress == progress ? streak.waits : 0;
    }

    /** Returns the streak of a thread that has done its part of the current round, and else null. */
    private @Nullable Streak afterRound(ThreadState thread) {
        Streak streak = thread.retryStreak;
        return streak != null && streak.round == round && thread.retries() >= streak.iterations + ITERATIONS_PER_ROUND
                ? streak
                : null;
    }

    private long skip(long runningStuckSince) {
        long since = runningStuckSince;
        for (int i = 0; i < ready.size(); i++) {
            Streak other = afterRound(ready.get(i));
            if (other == null) {
                return 0;
            }
            since = Math.max(since, other.stuckSince);
        }
        round++;
        long skipped = clock.passUpToTimer(
                Math.clamp((clock.now() - since) / SKIP_DIVISOR, SHORTEST_SKIP_NANOS, LONGEST_SKIP_NANOS));
        if (!clock.isTimerDue()) {
            var _ = clock.after(0, () -> {}); // A lone thread then returns to the loop, which checks the time limit.
        }
        return skipped;
    }
}

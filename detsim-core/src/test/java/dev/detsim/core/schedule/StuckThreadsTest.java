package dev.detsim.core.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.time.Clock;
import org.junit.jupiter.api.Test;

/** Time is skipped only while every thread that can run is stuck. */
class StuckThreadsTest {
    private static final long SECOND = 1_000_000_000;
    private static final int STUCK_AFTER = 1_000_000;

    private final Clock clock = new Clock();
    private final ReadySet ready = new ReadySet();
    private final StuckThreads stuck = new StuckThreads(clock, ready);
    private final ProcessState process = new ProcessState("n", 1);
    private final ThreadState worker = new ThreadState(9, process, 9);

    /** A thread in a retry loop. */
    private final class Looping extends ThreadState {
        private final boolean isIdempotent;
        private long iterations;

        Looping(int number, boolean isIdempotent) {
            super(number, StuckThreadsTest.this.process, number);
            this.isIdempotent = isIdempotent;
        }

        @Override
        protected long retries() {
            return iterations;
        }

        @Override
        protected boolean isInIdempotentLoop() {
            return isIdempotent;
        }

        /** Makes iterations, and returns the skipped time. It runs the timers that are due. */
        long repeat(int count, boolean waits) {
            long skipped = 0;
            for (int i = 0; i < count; i++) {
                iterations++;
                skipped += stuck.worked(this);
                if (waits && retryStreak != null) {
                    stuck.waited(retryStreak);
                }
                while (clock.isTimerDue()) {
                    clock.runTimer();
                }
            }
            return skipped;
        }
    }

    private Looping nearlyStuck(int number, boolean isIdempotent) {
        var thread = new Looping(number, isIdempotent);
        assertThat(thread.repeat(STUCK_AFTER - 1, true)).isZero();
        return thread;
    }

    @Test
    void tenMinutesPassInFewIterations() {
        assertThat(nearlyStuck(0, true).repeat(50_000, false)).isGreaterThan(600 * SECOND);
        assertThat(nearlyStuck(1, false).repeat(50_000, true)).isGreaterThan(600 * SECOND);
    }

    @Test
    void aSkipIsAThousandthOfTheWaitAndEndsAtTheNextTimer() {
        var thread = nearlyStuck(0, true);
        long[] firedAt = {0};
        var _ = clock.after(SECOND, () -> firedAt[0] = clock.now());
        long waited = thread.repeat(30_000, false);

        assertThat(firedAt).containsExactly(SECOND);
        assertThat(thread.repeat(5, false)).isBetween(waited / 1_100, waited / 1_000);
    }

    @Test
    void aLoopWithEffectsThatNeverWaitsMayBeAComputation() {
        assertThat(new Looping(0, false).repeat(2 * STUCK_AFTER, false)).isZero();
    }

    @Test
    void otherWorkMayHaveLeftABacklogForALoopWithEffects() {
        var thread = nearlyStuck(0, false);
        assertThat(thread.repeat(100, true)).isPositive();

        stuck.worked(worker);

        assertThat(thread.repeat(STUCK_AFTER - 1, true)).isZero();
    }

    @Test
    void anIdempotentLoopGetsSomeIterationsToNoticeOtherWork() {
        var thread = nearlyStuck(0, true);
        for (int i = 0; i < 100; i++) {
            stuck.worked(worker);
            assertThat(thread.repeat(4, false)).isZero();
        }

        assertThat(thread.repeat(1, false)).isPositive();
    }

    @Test
    void everyReadyThreadMustTakePartInEachRound() {
        var first = nearlyStuck(0, true);
        var second = nearlyStuck(1, true);
        ready.add(second);
        assertThat(first.repeat(1_000, false)).isZero();

        assertThat(second.repeat(1, false) + first.repeat(1_000, false)).isZero();
        second.iterations += 4;
        assertThat(first.repeat(1, false)).isPositive();
        assertThat(first.repeat(1_000, false)).isZero();
    }

    @Test
    void noTimeIsSkippedWhileAnotherThreadHasWork() {
        ready.add(worker);

        assertThat(nearlyStuck(0, true).repeat(50_000, true)).isZero();
    }
}

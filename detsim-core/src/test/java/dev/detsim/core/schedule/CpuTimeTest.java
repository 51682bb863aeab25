package dev.detsim.core.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.time.Clock;
import org.junit.jupiter.api.Test;

/** The prices of work, and the two cases in which time passes faster. */
class CpuTimeTest {
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000 * MILLI;

    private final Clock clock = new Clock();
    private final ReadySet ready = new ReadySet();
    private final CpuTime cpu = new CpuTime(clock, ready);
    private final ProcessState process = new ProcessState("n", 1);
    private final ThreadState thread = new ThreadState(0, process, 0);
    private final ThreadState other = new ThreadState(1, process, 1);

    private void access(ThreadState running, long accesses) {
        for (long i = 0; i < accesses; i += 1_000) {
            cpu.work(running, 1_000 * CpuTime.ACCESS_NANOS);
        }
    }

    /** Runs a polling loop with one access in each iteration, and returns the time that it took. */
    private long poll(ThreadState running, long iterations) {
        long start = clock.now();
        for (long i = 0; i < iterations; i += 100) {
            cpu.work(running, 100 * CpuTime.ACCESS_NANOS);
            cpu.polled(running, 100);
        }
        return clock.now() - start;
    }

    @Test
    void workHasAFixedPrice() {
        access(thread, 40_000_000);

        assertThat(clock.now()).isEqualTo(200 * MILLI);
    }

    @Test
    void endlessWorkGetsDearerUntilTheWorldIsIdle() {
        access(thread, 500_000_000);
        long busy = clock.now();
        cpu.idle();
        access(thread, 1_000_000);

        assertThat(busy).isGreaterThan(600 * SECOND);
        assertThat(clock.now() - busy).isEqualTo(5 * MILLI);
    }

    @Test
    void aSecondPassesInAMillionPolls() {
        assertThat(poll(thread, 1_000_000)).isBetween(SECOND, SECOND + 10 * MILLI);
    }

    @Test
    void pollingDoesNotRushPastATimer() {
        var _ = clock.after(100 * MILLI, () -> ready.add(other));

        assertThat(poll(thread, 1_000_000)).isBetween(100 * MILLI, 105 * MILLI);
    }

    @Test
    void aDelayPassesInAFewThousandPolls() {
        cpu.delayed(true);
        var _ = clock.after(10 * MILLI, () -> cpu.delayed(false));

        assertThat(poll(thread, 5_000)).isBetween(10 * MILLI, 11 * MILLI);
    }

    @Test
    void pollingTakesNoTimeWhileAnotherThreadHasWork() {
        ready.add(other);

        assertThat(poll(thread, 1_000_000)).isLessThan(MILLI / 10);
    }

    @Test
    void aFastPollingLoopDoesNotSlowDownASlowOne() {
        poll(other, 10_000);
        ready.add(other);

        assertThat(poll(thread, 1_000_000)).isLessThan(6 * MILLI);
    }

    @Test
    void progressEndsAStreak() {
        poll(thread, 1_000_000);
        access(other, 1);
        assertThat(poll(thread, 1_000)).as("after the work of another thread").isLessThan(10_000);

        poll(thread, 1_000_000);
        access(thread, 20_000);
        assertThat(poll(thread, 1_000)).as("after a long iteration").isLessThan(10_000);

        poll(thread, 1_000_000);
        thread.stopsPolling();
        assertThat(poll(thread, 1_000)).as("after the loop's end").isLessThan(10_000);
    }

    @Test
    void onlyTheFirstWakeupsAfterIdleTimeAreSlow() {
        for (int i = 0; i < 100_000; i++) {
            cpu.wakeUp(thread, 64_000);
        }
        long busy = clock.now();
        cpu.idle();
        cpu.wakeUp(thread, 64_000);

        assertThat(busy).isBetween(25 * MILLI, 60 * MILLI);
        assertThat(clock.now() - busy).isEqualTo(64_000);
    }

    @Test
    void onlyALargeSetUpTakesTimeAndOnlyWhileNoOtherThreadHasWork() {
        cpu.reachedNewSites(thread, 500);
        assertThat(cpu.takeSetUpTime(thread)).isZero();

        cpu.reachedNewSites(thread, 2_000);
        ready.add(other);
        assertThat(cpu.takeSetUpTime(thread)).isZero();

        ready.remove(other);
        cpu.delayed(true);
        assertThat(cpu.takeSetUpTime(thread)).isZero();

        cpu.delayed(false);
        assertThat(cpu.takeSetUpTime(thread)).isEqualTo(SECOND);
        assertThat(cpu.takeSetUpTime(thread)).isZero();
    }
}

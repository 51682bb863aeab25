package dev.detsim.core.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The number of delays depends on time, and hardly on the density of scheduling points. */
class JitterTest {
    private static final int SEEDS = 100;
    private static final long SECOND = 1_000_000_000;

    /** Returns the delays of a run whose points are spread evenly over a time. */
    private static List<Jitter.Pause> delays(Jitter jitter, int points, long nanos) {
        List<Jitter.Pause> all = new ArrayList<>();
        var thread = new ThreadState(0, new ProcessState("test", 1), 0);
        for (int i = 0; i < points; i++) {
            long now = nanos / points * i;
            jitter.countPoint();
            if (jitter.isDue(now)) {
                all.add(jitter.take(thread, now));
            }
        }
        return all;
    }

    private static Jitter jitter(long seed, boolean pausesProcesses) {
        return new Jitter(seed, new DelayBudget(), true, pausesProcesses);
    }

    private static int count(int points, long nanos) {
        return IntStream.range(0, SEEDS).map(seed -> delays(jitter(seed, false), points, nanos).size()).sum();
    }

    @Test
    void tenTimesAsManyPointsMakeNoMoreDelays() {
        assertThat(count(200_000, SECOND)).isLessThan(count(20_000, SECOND) * 3 / 2);
    }

    @Test
    void aShortRunHasSome() {
        assertThat(count(32, 3_000)).isBetween(SEEDS, 4 * SEEDS);
    }

    @Test
    void processesArePausedOnlyOnRequest() {
        assertThat(delays(jitter(1, false), 1_000_000, 600 * SECOND)).isNotEmpty().noneMatch(Jitter.Pause::withProcess);
        assertThat(delays(jitter(1, true), 1_000_000, 600 * SECOND)).filteredOn(Jitter.Pause::withProcess).isNotEmpty()
                .allMatch(pause -> pause.nanos() >= 64_000_000 && pause.nanos() <= 4_200_000_000L);
    }

    @Test
    void aDisabledJitterHasNoDelays() {
        assertThat(delays(new Jitter(1, new DelayBudget(), false, false), 10_000, SECOND)).isEmpty();
    }
}

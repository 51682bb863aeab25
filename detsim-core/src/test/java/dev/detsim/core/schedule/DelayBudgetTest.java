package dev.detsim.core.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.random.Draws;
import java.util.BitSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The budget bounds the time during which any thread is delayed. */
class DelayBudgetTest {
    private static final int MICRO = 1_000;
    private static final int MILLI = 1_000_000;

    /** Asks for short delays and for the longest possible ones at random times, up to this many microseconds apart. */
    @ParameterizedTest
    @ValueSource(ints = {10, 1_000, 100_000, 2_000_000})
    void noHalfSecondHasMoreThan375MillisecondsOfDelay(int gap) {
        var budget = new DelayBudget();
        var draws = new Draws(gap);
        var delayedMicros = new BitSet();
        for (int now = 0; now < 20_000_000; now += 1 + draws.below(gap)) {
            long at = (long) now * MICRO;
            long nanos = draws.chance(0.3) ? budget.spend(at, budget.available(at))
                    : budget.spendPart(at, DelayBudget.randomDuration(draws));
            delayedMicros.set(now, now + (int) (nanos / MICRO));
        }

        for (int start = 0; start < 20_000_000; start += 10_000) {
            assertThat(delayedMicros.get(start, start + 500_000).cardinality()).isLessThanOrEqualTo(375_000);
        }
        assertThat(delayedMicros.cardinality()).isBetween(500_000, 3_700_000);
    }

    @Test
    void overlappingDelaysArePaidOnce() {
        var budget = new DelayBudget();
        budget.spend(0, 100 * MILLI);
        long left = budget.available(0);
        budget.spend(0, 60 * MILLI);

        assertThat(budget.available(0)).isEqualTo(left);
    }

    @Test
    void theThousandthDelayStillLetsOtherThreadsRun() {
        var budget = new DelayBudget();
        long now = 0;
        for (int i = 0; i < 1_000; i++) {
            now += budget.spendPart(now, 32 * MILLI);
        }

        assertThat(budget.spendPart(now, 32 * MILLI)).isGreaterThan(200 * CpuTime.ACCESS_NANOS);
    }
}

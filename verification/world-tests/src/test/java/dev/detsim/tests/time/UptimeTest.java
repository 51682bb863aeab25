package dev.detsim.tests.time;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.SimBody;
import dev.detsim.tests.bugs.Hunt;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Programs that take 0 for a time long ago work on machines that have been on for long. */
class UptimeTest {
    private static final int SEEDS = 100;
    private static final long HOUR = Duration.ofHours(1).toNanos();

    /** Loads what it needs when the last time is an hour ago, and has never done so yet. */
    private static SimBody loadsAtFirst(boolean knowsNever) {
        return _ -> {
            long loaded = 0;
            boolean isDue = System.nanoTime() - loaded > HOUR || knowsNever;
            assertThat(isDue).isTrue();
        };
    }

    @Test
    void zeroIsTakenForLongAgo() {
        assertThat(new Hunt("zero is long ago", loadsAtFirst(false)).failing(SEEDS)).hasSizeBetween(10, 40);
        assertThat(new Hunt("zero is never", loadsAtFirst(true)).failing(SEEDS)).isEmpty();
    }
}

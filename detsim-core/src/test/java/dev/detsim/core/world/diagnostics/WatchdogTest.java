package dev.detsim.core.world.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.world.diagnostics.Watchdog.Doing;
import dev.detsim.core.world.diagnostics.Watchdog.Sight;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Limits that a busy machine and a breakpoint do not reach, and a step without end does. */
class WatchdogTest {
    private static final int A_DAY = 864_000;
    private static final long LOOK = Watchdog.INTERVAL.toNanos();
    private final Watchdog watchdog = new Watchdog(Duration.ofSeconds(10));

    /** How many looks it takes until the world is given up; a day of them if it is not. */
    private int looks(Doing doing, long cpuBetweenLooks) {
        int looks = 0;
        while (looks < A_DAY && watchdog.look(new Sight(7, doing, cpuBetweenLooks * looks))) {
            looks++;
        }
        return looks;
    }

    @Test
    void aLoopIsGivenUpAfterItsProcessorTime() {
        assertThat(looks(Doing.WORKS, LOOK)).isEqualTo(101);
        assertThat(watchdog.reason()).isEqualTo("CPU time");
    }

    @Test
    void onABusyMachineItTakesLongerForTheSameWork() {
        assertThat(looks(Doing.WORKS, LOOK / 20)).isEqualTo(2_001);
    }

    @Test
    void whoGetsNoProcessorIsNotToBlame() {
        assertThat(looks(Doing.WORKS, 0)).isEqualTo(A_DAY);
    }

    @Test
    void aBreakpointMayHoldAThreadForADay() {
        assertThat(looks(Doing.IS_HELD, 0)).isEqualTo(A_DAY);
    }

    @Test
    void whoWaitsForNobodyIsGivenUp() {
        assertThat(looks(Doing.WAITS, 0)).isEqualTo(101);
        assertThat(watchdog.reason()).isEqualTo("real waiting time");
    }

    @Test
    void whoWaitsForOthersMayWaitLongerButNotForEver() {
        assertThat(looks(Doing.WAITS_FOR_OTHERS, 0)).isBetween(6_000, 6_002);
    }

    @Test
    void theJvmsOwnWorkMayTakeLongerButNotForEver() {
        assertThat(looks(Doing.SERVES_JVM, LOOK)).isBetween(6_000, 6_002);
    }

    @Test
    void eachStepBeginsAnew() {
        for (int step = 0; step < 1_000; step++) {
            assertThat(watchdog.look(new Sight(step, Doing.WORKS, 2 * step * LOOK))).isTrue();
            assertThat(watchdog.look(new Sight(step, Doing.WORKS, (2 * step + 1) * LOOK))).isTrue();
        }
    }
}

package dev.detsim.tests.points;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Delays;
import dev.detsim.RunResult;
import dev.detsim.Simulator;
import dev.detsim.TimeLimitError;
import java.lang.ref.WeakReference;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Virtual time speeds up in a spin loop even if the spinning thread is delayed again and again. */
class DelayedSpinTest {
    @Test
    void injectedDelaysDoNotMultiplyTheSteps() {
        assertThat(stepsOfSpinning(Delays.ALWAYS)).isLessThan(2 * stepsOfSpinning(Delays.NONE));
    }

    private static long stepsOfSpinning(Delays delays) {
        RunResult result = Simulator.seed(3).delays(delays).timeLimit(Duration.ofSeconds(30)).result(_ -> {
            var reference = new WeakReference<>(new Object());
            while (reference.get() != null) {
                System.gc();
            }
        });
        assertThat(result.failure()).get().isInstanceOf(TimeLimitError.class);
        return result.steps();
    }
}

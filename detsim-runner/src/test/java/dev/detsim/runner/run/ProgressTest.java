package dev.detsim.runner.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.run.SlowRuns;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ProgressTest {
    private static String line(int endedSeeds, long elapsedSeconds, long ageSeconds) {
        return Progress.slowSeed(
                new SlowRuns.Run("", 42, Duration.ofSeconds(ageSeconds), 12_000_000_000L, "n2/sender", 80), endedSeeds,
                Duration.ofSeconds(elapsedSeconds).toNanos());
    }

    @Test
    void aSeedThatTakesFarLongerThanTheOthersIsNamedWithItsBusiestThread() {
        assertThat(line(40, 70, 30)).contains("seed 42 has run for 30 s", "12", "80%", "n2/sender");
    }

    @Test
    void aSeedThatIsAsSlowAsTheOthersIsNotNamed() {
        assertThat(line(10, 108, 8)).isEmpty();
    }
}

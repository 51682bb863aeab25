package dev.detsim.core.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.plan.RunPlan;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SlowRunsTest {
    private static final String TEST = "SlowRunsTest.example";

    @Test
    void aRunIsListedAfterFiveSecondsWithItsRecentlyBusiestThread() {
        var run = new SlowRuns(RunPlan.of(42).named(TEST));
        IntStream.range(0, 49).forEach(_ -> run.look("n1/main", 1));
        assertThat(SlowRuns.of(TEST)).isEmpty();

        IntStream.range(0, 51).forEach(look -> run.look(look % 5 == 0 ? "" : "n2/sender", 7));

        assertThat(SlowRuns.of(TEST)).contains(new SlowRuns.Run(TEST, 42, Duration.ofSeconds(10), 7, "n2/sender", 80));
        assertThat(SlowRuns.of("another test")).isEmpty();
        run.end();
        assertThat(SlowRuns.of(TEST)).isEmpty();
    }
}

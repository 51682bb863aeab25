package dev.detsim.runner.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.trace.Omission;
import dev.detsim.core.trace.Recording;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SpeedUpNoticeTest {
    private static Optional<String> line(Map<String, Long> counters) {
        return SpeedUpNotice.of(new RunResult(0, Optional.of(new AssertionError()), 1, 0, 0, Recording.NONE,
                new TreeMap<>(counters), List.of(), Map.of()));
    }

    @Test
    void namesTheAddedTimeAndTheRemedy() {
        assertThat(line(Map.of(CounterNames.SPED_UP_MILLIS, 16_000L))).get().asString().contains("sped up by 16 s",
                "raise the timeout");
    }

    @Test
    void saysNothingAboutTimeThatNoGenerousTimeoutWouldNotice() {
        assertThat(line(Map.of(CounterNames.SPED_UP_MILLIS, 249L))).isEmpty();
        assertThat(line(Map.of())).isEmpty();
    }

    @Test
    void namesTheThrottledNodesAndTheWayOut() {
        var run = new RunResult(0, Optional.of(new AssertionError()), 1, 0, 0, Recording.NONE,
                new TreeMap<>(Map.of(Omission.FULL_SPEED.counter("n2"), 1L)), List.of(), Map.of());

        assertThat(SpeedUpNotice.ofThrottle(run)).get().asString().startsWith("Throttled: n2, ")
                .contains("detsim.delays=none");
    }
}

package dev.detsim.tests.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.discovery.DiscoverySelectors;

/** Of several tests that fail in one world, each has the report of its own failure. */
class FailingTestsTest {
    private static final Map<String, String> ONE_SEED =
            Map.of("detsim.all", "true", "detsim.seeds", "1", "detsim.explain", "0");

    /** Nothing is collected before the world ends. */
    @Tag("slow")
    @Test
    void waitingForTheCollectorUntilTheTimeLimitIsNoFailure() {
        var tests = List.of(DiscoverySelectors.selectClass(Features.WaitsForTheCollector.class));
        assertThat(Run.printed(() -> assertThat(Run.of(ONE_SEED, tests).failures()).isEmpty()))
                .contains("runs without simulation: it needs the garbage collector");
    }

    /** What cleans up and what comes later would hide the last that the test did. */
    @Test
    void theStoryEndsWhereTheTestFailed() {
        var run = Run.of(ONE_SEED, List.of(DiscoverySelectors.selectClass(Features.CleansUp.class)));
        assertThat(run.failures()).hasSize(2).extracting(Throwable::toString)
                .noneMatch(report -> report.contains("prints: cleans up after second"))
                .satisfiesExactly(
                        first -> assertThat(first).contains("prints: first", "virtual time 1.0")
                                .doesNotContain("cleans up after first"),
                        second -> assertThat(second).contains("prints: second", "virtual time 3.0")
                                .doesNotContain("prints: first", "cleans up after first"));
    }
}

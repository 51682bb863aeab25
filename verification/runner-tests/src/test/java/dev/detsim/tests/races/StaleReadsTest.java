package dev.detsim.tests.races;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.detsim.junit.Simulation;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/** A sweep with stale reads, from the knob to the report. */
class StaleReadsTest {
    /** No test by its name. */
    static class Published {
        private String text = "";
        private boolean isThere;

        @Simulation(seeds = 50)
        void isWhole() throws InterruptedException {
            Runs.both(() -> {
                text = "whole";
                isThere = true;
            }, () -> assertThat(isThere ? text : "whole").isEqualTo("whole"));
        }
    }

    private static Optional<String> run(Map<String, String> knobs) {
        return EngineTestKit.engine("detsim").selectors(selectClass(Published.class)).configurationParameters(knobs)
                .execute().testEvents().finished().stream()
                .flatMap(event -> event.getRequiredPayload(TestExecutionResult.class).getThrowable().stream())
                .map(Throwable::toString).findFirst();
    }

    @Tag("slow")
    @Test
    void missingVolatileFailsTheTest() {
        assertThat(run(Map.of("detsim.races", "off"))).isEmpty();
        assertThat(run(Map.of("detsim.races", "stale"))).get().asString().contains(
                "uncaught exception in thread b",
                "detsim.races=stale", "Replay: verified in a fresh JVM", Published.class.getName() + ".text");
    }

    @Tag("slow")
    @Test
    void theSeedThatTheDetectorNamesFailsWithStaleReads() {
        var report = run(Map.of("detsim.races", "fail")).orElseThrow();
        var seed = Pattern.compile("Seed (\\d+) fails only with stale reads").matcher(report);
        assertThat(seed.find()).as(report).isTrue();
        assertThat(run(Map.of("detsim.races", "stale", "detsim.seed", seed.group(1), "detsim.explain", "0"))).get()
                .asString().contains("uncaught exception in thread b");
    }
}

package dev.detsim.tests.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.testkit.engine.EngineTestKit;

/** A sweep says what it has explored, and reports each distinct failure once. */
@Tag("slow")
class SweepSummaryTest {
    /** Not a test class by its name. */
    static class Sweeps {
        @Simulation(seeds = 30, races = "off")
        void passes(Sim sim) throws InterruptedException {
            LongRun.EXPIRY.run(true);
        }

        @Simulation(seeds = 300)
        void failsInTwoWays(Sim sim) {
            if (sim.seed() % 2 == 1) {
                throw new IllegalStateException("frequent " + sim.seed());
            }
            if (sim.seed() == 250 || sim.seed() == 260) {
                throw new IllegalStateException("rare");
            }
        }
    }

    /** Returns what the sweep prints, followed by its failure. */
    private static String output(String test) {
        var usual = System.err;
        var text = new ByteArrayOutputStream();
        System.setErr(new PrintStream(text, true, StandardCharsets.UTF_8));
        try {
            EngineTestKit.engine("detsim").selectors(DiscoverySelectors.selectMethod(Sweeps.class, test, Sim.class))
                    .configurationParameters(
                            Map.of("detsim.failures", "all", "detsim.explain", "0", "detsim.counters", "true"))
                    .execute()
                    .testEvents()
                    .failed().stream()
                    .flatMap(event -> event.getRequiredPayload(TestExecutionResult.class).getThrowable().stream())
                    .forEach(System.err::println);
        } finally {
            System.setErr(usual);
        }
        return text.toString(StandardCharsets.UTF_8);
    }

    @Test
    void aPassingSweepCountsTheReachedAndTheDelayedPoints() {
        var summary =
                Pattern.compile("reached (\\d+) scheduling points in the code, and delayed a thread at (\\d+) of them")
                        .matcher(output("passes"));

        assertThat(summary.find()).isTrue();
        assertThat(Integer.parseInt(summary.group(2))).isBetween(3, Integer.parseInt(summary.group(1)));
    }

    @Test
    void theFailuresOfAllStrategiesAddUp() {
        var rows = Pattern
                .compile("(?m)^  (random|youngest-first|jitter|site-delays|long-delays|lockstep) +(\\d+) +(\\d+)$")
                .matcher(output("failsInTwoWays")).results().toList();

        assertThat(rows).hasSize(6);
        assertThat(rows.stream().mapToInt(row -> Integer.parseInt(row.group(2))).sum()).isEqualTo(300);
        assertThat(rows.stream().mapToInt(row -> Integer.parseInt(row.group(3))).sum()).isEqualTo(152);
    }

    @Test
    void aFrequentFailureDoesNotHideARareOne() {
        assertThat(output("failsInTwoWays"))
                .contains("\n  150 seeds, from seed 1: java.lang.IllegalStateException: frequent 1\n",
                        "\n  2 seeds, from seed 250: java.lang.IllegalStateException: rare\n",
                        "\nAlso failed: 2 seeds, from seed 250: ", "-Ddetsim.seed=1", "-Ddetsim.seed=250")
                .containsOnlyOnce("another failure:").doesNotContain("seed 99 failed");
    }
}

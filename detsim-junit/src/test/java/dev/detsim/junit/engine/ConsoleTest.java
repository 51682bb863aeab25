package dev.detsim.junit.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.detsim.RunResult;
import dev.detsim.core.trace.Recording;
import dev.detsim.junit.Golden;
import dev.detsim.tests.junit.Samples;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.platform.testkit.engine.EngineExecutionResults;

/** What a sweep prints while it runs and at its end. */
class ConsoleTest {
    private static final long SECOND = 1_000_000_000;

    private final Bench bench = new Bench();

    @Test
    void progressAndSummaryOfASweep() throws Exception {
        bench.tick = SECOND / 10;
        bench.parameters.put("detsim.seeds", "150");
        bench.parameters.put("detsim.counters", "true");
        bench.runner = (options, _) -> result(options.seed(), 1);
        run().testEvents().assertStatistics(events -> events.succeeded(1));
        Golden.assertMatches("sweep.txt", bench.err());
    }

    /** A sweep of 500 seeds or more has the longest summary. */
    @Test
    void passingSweepPrintsThreeLinesByDefault() {
        bench.parameters.putAll(Map.of("detsim.seeds", "500", "detsim.progress", "0"));
        bench.runner = (options, _) -> result(options.seed(), 1);
        run();
        assertThat(bench.err().lines()).hasSize(3).last().asString()
                .startsWith("  chance that another 1,000 seeds take a counter into a new range: ");
    }

    @Test
    void realCallsAndWakeupsAreWarningsWithoutTheTable() {
        bench.runner = (options, _) -> result(options.seed(),
                Map.of("escapes: reads a key", 1L, "wake-ups from outside", 2L));
        run();
        assertThat(bench.err()).contains(
                "\ndetsim: warning: some calls ran outside the simulation: [reads a key]\n",
                "\ndetsim: warning: real threads woke simulated threads 40 times\n");
    }

    @Test
    void progressCanBeSwitchedOff() {
        bench.tick = SECOND;
        bench.parameters.put("detsim.progress", "0");
        run();
        assertThat(bench.err()).startsWith("detsim: Samples$Outcomes.passes: ran 20 of 20 seeds (seeds 0 to 19) in ");
    }

    @Test
    void faultWithoutEffectFailsALongSweep() {
        bench.parameters.put("detsim.seeds", "50");
        bench.runner = (options, _) -> result(options.seed(), 0);
        run().testEvents().assertStatistics(events -> events.failed(1));
        assertThat(bench.err()).contains(" s, FAILED: injected faults had no effect: kill\n")
                .doesNotContain("0 failed");
    }

    @Test
    void faultWithoutEffectIsForgivenInAShortSweep() {
        bench.parameters.put("detsim.seeds", "49");
        bench.runner = (options, _) -> result(options.seed(), 0);
        run().testEvents().assertStatistics(events -> events.succeeded(1));
        assertThat(bench.err()).contains(" 0 failed\n").contains(
                "\ndetsim: warning: these faults had no effect, so the sweep did not test them: [kill], injected 98 times\n");
    }

    @Test
    void faultsThatCanNeverStrikeAreNamedOnce() {
        bench.parameters.put("detsim.counters", "true");
        var never = "faults that can never strike [3] nodes: bridge (only with 4 nodes or more)";
        bench.runner = (options, _) -> result(options.seed(), Map.of(never, 1L));
        run();
        assertThat(bench.err()).containsOnlyOnce("[3] nodes").doesNotContain("min per seed")
                .contains("\ndetsim: warning: these faults can never be injected into [3] nodes: bridge (");
    }

    @Test
    void placesThatNeverFiredAreNamed() {
        bench.parameters.put("detsim.counters", "true");
        bench.runner =
                (options, _) -> result(options.seed(), Map.of("buggify Cache.java:7", 0L, "buggify Cache.java:9", 2L));
        run();
        assertThat(bench.err()).contains("  buggify Cache.java:9 ")
                .contains("\ndetsim: warning: Detsim.buggify() never returned true at Cache.java:7\n");
    }

    private EngineExecutionResults run() {
        return bench.run(selectMethod(Samples.Outcomes.class, "passes", "dev.detsim.Sim"));
    }

    private static RunResult result(long seed, long effective) {
        return result(seed, Map.of("drawn.kill", 2L, "effective.kill", effective, "segments", 100 * seed));
    }

    private static RunResult result(long seed, Map<String, Long> counters) {
        return new RunResult(seed, Optional.empty(), 1_000, 20 * SECOND, seed, Recording.NONE, new TreeMap<>(counters),
                List.of(), Map.of());
    }
}

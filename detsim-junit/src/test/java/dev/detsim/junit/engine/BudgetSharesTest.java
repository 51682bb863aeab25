package dev.detsim.junit.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Simulator;
import dev.detsim.runner.run.Variety;
import dev.detsim.tests.budget.BudgetSamples;
import dev.detsim.tests.budget.LateConditionSample;
import dev.detsim.tests.sharing.SharesJvms;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Events;

/** Real simulations on a machine where each run takes the same time, by default one second. The bounds allow for a worker that is 16 runs ahead of its sweep. */
class BudgetSharesTest {
    private final TimedMachine machine = new TimedMachine();
    private final List<String> runs = machine.runs;
    private final Map<String, String> options = new HashMap<>(Map.of("detsim.parallel", "1", "detsim.progress", "0",
            "detsim.races", "off", "detsim.explain", "0", "detsim.budget", "600s", "detsim.seeds", "1000000"));

    @Tag("slow")
    @Test
    void eachTestGetsOneSeedAndThenTimeByItsVariety() {
        run("alike", "draws", "interleaves").assertStatistics(tests -> tests.succeeded(3));

        assertThat(runs.subList(0, 3)).containsExactlyInAnyOrder("alike 0", "draws 0", "interleaves 0");
        assertThat(runs).doesNotHaveDuplicates().hasSizeBetween(590, 620);
        assertThat(seedsOf("alike")).isLessThan(30);
        assertThat(seedsOf("draws")).isBetween(35L, 80L);
        assertThat(machine.printed())
                .containsPattern("alike +" + seedsOf("alike") + " of 1,000,000 seeds  out of time; .* look alike")
                .containsPattern("draws +\\d+ of .* differ in their inputs")
                .containsPattern("interleaves +\\d+ of .* new interleavings");
    }

    @Tag("slow")
    @Test
    void aTestWhoseLaterSeedsInterleaveGetsTheLargerShare() {
        run("failsLate", "interleaves").assertStatistics(tests -> tests.failed(1).succeeded(1));
        assertThat(machine.printed()).containsPattern("failsLate +201 of 1,000,000 seeds  found a failure");
    }

    @ParameterizedTest
    @CsvSource({"failsLate, 140, 190", "firstInterleavesThenRepeats, 101, 125"})
    @Tag("slow")
    @SharesJvms
    void aChangingWeightLeavesTimeForLaterChecks(String test, long fewestSeeds, long mostSeeds) {
        options.put("detsim.check", "all");

        run(test, "interleaves").assertStatistics(tests -> tests.succeeded(2));

        assertThat(seedsOf(test)).isBetween(fewestSeeds, mostSeeds);
        assertThat(machine.printed()).containsPattern(test + ": replayed (\\d+) of \\1 seeds")
                .doesNotContain("Incomplete checks");
    }

    @Test
    void aUsedUpBudgetStartsNoSecondSeed() {
        options.put("detsim.budget", "1s");
        run("alike", "interleaves").assertStatistics(tests -> tests.succeeded(2));
        assertThat(runs).containsExactlyInAnyOrder("alike 0", "interleaves 0");
    }

    @Test
    void noTestIsCutShortWhileTimeIsLeft() {
        options.putAll(Map.of("detsim.budget", "70s", "detsim.seeds", "20"));
        run("alike", "draws", "interleaves").assertStatistics(tests -> tests.succeeded(3));
        assertThat(machine.printed()).contains("3 sweeps  20 of 20 seeds  complete");
    }

    @Test
    void repeatedInterleavingsLowerTheLevelButStillNeedTheRaceDetector() {
        var run = Simulator.seed(0).run(_ -> Thread.ofPlatform().start(() -> {}).join());
        var variety = new Variety();
        Collections.nCopies(100, run).forEach(variety::add);
        assertThat(variety.level()).isEqualTo(Variety.Level.INTERLEAVINGS);

        variety.add(run);
        assertThat(variety.level()).isEqualTo(Variety.Level.REPEATS);
        assertThat(variety.isConcurrent()).isTrue();
    }

    @Test
    void aBudgetThatIsUsedUpDoesNotExcuseAConditionThatIsNeverTrue() {
        machine.runTime = Duration.ofMillis(10);
        options.put("detsim.budget", "1ms");
        var unmet = run(LateConditionSample.class, "elects");
        options.put("detsim.base", "980");
        run(LateConditionSample.class, "elects").assertStatistics(tests -> tests.succeeded(1));
        assertThat(unmet.failed().list()).singleElement().asString().contains("never true");
    }

    private long seedsOf(String method) {
        return runs.stream().filter(run -> run.startsWith(method)).count();
    }

    private Events run(String... methods) {
        return run(BudgetSamples.class, methods);
    }

    private Events run(Class<?> type, String... methods) {
        var kit = EngineTestKit.engine(machine.engine());
        Stream.of(methods).forEach(method -> kit.selectors(Platform.method(type, method)));
        return kit.configurationParameters(options).execute().testEvents();
    }
}

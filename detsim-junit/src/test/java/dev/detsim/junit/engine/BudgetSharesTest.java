package dev.detsim.junit.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Simulator;
import dev.detsim.junit.host.ReplayMain;
import dev.detsim.junit.host.SimulationHost;
import dev.detsim.runner.jvm.Replays;
import dev.detsim.runner.sweep.Variety;
import dev.detsim.runner.trial.Surroundings;
import dev.detsim.tests.budget.BudgetSamples;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Events;

/** Real simulations on a machine where each run takes one second. The bounds allow for a worker that is 16 runs ahead of its sweep. */
class BudgetSharesTest {
    private final List<String> runs = Collections.synchronizedList(new ArrayList<>());
    private final ByteArrayOutputStream console = new ByteArrayOutputStream();
    private final Map<String, String> options = new HashMap<>(Map.of("detsim.parallel", "1", "detsim.progress", "0",
            "detsim.races", "off", "detsim.explain", "0", "detsim.budget", "600s", "detsim.seeds", "1000000"));

    @Test
    void eachTestGetsOneSeedAndThenTimeByItsVariety() {
        run("alike", "draws", "interleaves").assertStatistics(tests -> tests.succeeded(3));

        assertThat(runs.subList(0, 3)).containsExactlyInAnyOrder("alike 0", "draws 0", "interleaves 0");
        assertThat(runs).doesNotHaveDuplicates().hasSizeBetween(590, 620);
        assertThat(seedsOf("alike")).isLessThan(30);
        assertThat(seedsOf("draws")).isBetween(35L, 80L);
        assertThat(printed())
                .containsPattern("alike +" + seedsOf("alike") + " of 1,000,000 seeds  out of time; .* look alike")
                .containsPattern("draws +\\d+ of .* differ in their inputs")
                .containsPattern("interleaves +\\d+ of .* new interleavings");
    }

    @Test
    void aTestWhoseLaterSeedsInterleaveGetsTheLargerShare() {
        run("failsLate", "interleaves").assertStatistics(tests -> tests.failed(1).succeeded(1));
        assertThat(printed()).containsPattern("failsLate +201 of 1,000,000 seeds  found a failure");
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
        assertThat(printed()).contains("3 sweeps  20 of 20 seeds  complete");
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

    private long seedsOf(String method) {
        return runs.stream().filter(run -> run.startsWith(method)).count();
    }

    private String printed() {
        return console.toString(StandardCharsets.UTF_8);
    }

    private Events run(String... methods) {
        var kit = EngineTestKit.engine(new DetsimEngine((given, _, _) -> new SimulationHost(given, surroundings())));
        Stream.of(methods).forEach(method -> kit.selectors(Platform.method(BudgetSamples.class, method)));
        return kit.configurationParameters(options).execute().testEvents();
    }

    private Surroundings surroundings() {
        var real = ReplayMain.surroundings();
        var out = new PrintStream(console, true, StandardCharsets.UTF_8);
        var clocks = new TestClocks(0);
        return new Surroundings((run, body) -> {
            runs.add(run.plan().test().replaceFirst(".*\\.", "") + " " + run.seed());
            clocks.advance(Duration.ofSeconds(1));
            return real.runner().run(run, body);
        }, real.jvms(), clocks, new Surroundings.Console(out, out), Map.of(), real.system(), real.start(),
                Replays.NONE);
    }
}

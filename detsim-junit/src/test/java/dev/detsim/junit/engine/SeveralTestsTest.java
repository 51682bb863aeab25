package dev.detsim.junit.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.plan.RunOptions;
import dev.detsim.runner.jvm.SeedProcessPool;
import dev.detsim.runner.option.KnobSource;
import dev.detsim.runner.option.Knobs;
import dev.detsim.runner.sweep.Seeds;
import dev.detsim.runner.sweep.SweepPlan;
import dev.detsim.tests.junit.SeveralTests;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.TestExecutionResult;

/** A subject of several tests gets a verdict for each, on real worlds, in this JVM and in others. */
class SeveralTestsTest {
    private static final int SEEDS = 6;

    @ParameterizedTest
    @ValueSource(strings = {"detsim.parallel", "detsim.forks"})
    void eachTestFailsByItsOwnFirstSeed(String where) throws Exception {
        var verdicts = run(SEEDS, Map.of(where, "1", "detsim.explain", "0"));
        assertThat(heads(verdicts.tests())).containsExactly(
                Map.entry("good", "SUCCESSFUL"), Map.entry("skipped", "ABORTED not here"),
                Map.entry("late", "FAILED seed 4 failed: java.lang.AssertionError: planted"),
                Map.entry("early", "FAILED seed 2 failed: java.lang.AssertionError: planted"),
                Map.entry("hanging", "FAILED seed 3 failed: deadlock: all threads are blocked, and none of them has a"
                        + " timeout"));
        assertThat(head(verdicts.whole())).startsWith("FAILED seed 2 failed: ");
    }

    @ParameterizedTest
    @ValueSource(strings = "all")
    void verdictsAreCheckedToo(String share) throws Exception {
        var verdicts = run(2, Map.of("detsim.check", share));
        assertThat(head(verdicts.whole())).isEqualTo("SUCCESSFUL");
        assertThat(verdicts.tests()).hasSize(5);
    }

    private static Verdicts run(int seeds, Map<String, String> settings) throws Exception {
        var around = Surroundings.real();
        var subject = new SeveralTests();
        var plan = new SweepPlan(Seeds.range(0, seeds), RunOptions.of(0), 1, 1);
        var knobs = Knobs.read(new KnobSource(name -> Optional.ofNullable(settings.get(name)), Set.of(), Map.of()));
        try (var jvms = new SeedProcessPool(around.jvms(), around.system())) {
            return new SimulationRun(new Trial(subject, subject.body(), plan, around), new Budget(around.jvms(), knobs),
                    knobs)
                    .run(jvms, _ -> false);
        }
    }

    private static Map<String, String> heads(Map<String, Verdicts.Verdict> tests) {
        var heads = new LinkedHashMap<String, String>();
        tests.forEach((test, result) -> heads.put(test, head(result.result())));
        return heads;
    }

    private static String head(TestExecutionResult result) {
        return (result.getStatus() + " " + result.getThrowable().map(thrown -> thrown.getMessage().lines().findFirst()
                .orElseThrow()).orElse("")).strip();
    }
}

package dev.detsim.junit.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.budget.LoopingSamples;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.testkit.engine.EngineTestKit;

/** A run that never ends is cut off soon after the deadline of its check, and has no verdict. */
@NullMarked
class BudgetCutOffTest {
    private final TimedMachine machine = new TimedMachine();
    private final Map<String, String> options = new HashMap<>(Map.of("detsim.parallel", "1", "detsim.progress", "0",
            "detsim.races", "off", "detsim.explain", "0", "detsim.budget", "60s", "detsim.seeds", "2",
            "detsim.timeLimit", "10h"));

    private String passes(String method) {
        EngineTestKit.engine(machine.engine()).selectors(Platform.method(LoopingSamples.class, method))
                .configurationParameters(options).execute().testEvents()
                .assertStatistics(tests -> tests.succeeded(1).failed(0));
        return machine.printed();
    }

    /** With the base 0, the seed runs ahead of its sweep. */
    @ParameterizedTest
    @CsvSource({"0, 2, stopped after 1 of 2 seeds", "-1, 3, stopped after 2 of 3 seeds"})
    void anEndlessSeedIsNamedAndNotCounted(String base, String seeds, String summary) {
        options.putAll(Map.of("detsim.base", base, "detsim.seeds", seeds));
        machine.isEndless = plan -> plan.seed() == 1;

        assertThat(passes("loopsInSeedOne")).containsSubsequence("seed 1 has no verdict", "Busiest thread: ",
                "LoopingSamples.forever(", "detsim.seed=1", summary, "Incomplete checks:",
                "seeds: cut off, because seed 1 did not end");
        assertThat(machine.limits).containsEntry("loopsInSeedOne 1", Duration.ofSeconds(71 - Integer.parseInt(seeds)))
                .doesNotContainKey("loopsInSeedOne " + base);
    }

    @Test
    void anEndlessCaseEndsItsSearchAndGetsAPlan() {
        options.put("detsim.enumerate", "call-sites");
        machine.isEndless = plan -> !plan.faults().orElse(List.of()).isEmpty();

        assertThat(passes("loopsAfterADiskError"))
                .containsSubsequence("the case with ", "has no verdict", "Busiest thread: store/main",
                        "LoopingSamples.forever(", "detsim.plan=", "Incomplete checks:",
                        ": cut off, because the case with ")
                .containsOnlyOnce("has no verdict").doesNotContain("all pass", "no case is left");
    }

    @Test
    void aSlowTestGetsTimeForItsLastRun() {
        machine.runTime = Duration.ofSeconds(25);
        passes("loopsAfterADiskError");
        assertThat(machine.limits).containsOnly(Map.entry("loopsAfterADiskError 1", Duration.ofSeconds(75)));
    }

    @Test
    void withoutABudgetNoRunHasALimit() {
        options.remove("detsim.budget");
        passes("loopsAfterADiskError");
        assertThat(machine.limits).isEmpty();
    }
}

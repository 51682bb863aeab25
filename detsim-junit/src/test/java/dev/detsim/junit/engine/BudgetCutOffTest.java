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

        assertThat(passes("loopsInSeedOne")).containsSubsequence("seed 1 is not judged", "Busiest thread: ",
                "LoopingSamples.forever(", "detsim.seed=1", summary, "Incomplete checks:",
                "seeds: cut off, because seed 1 did not end");
        assertThat(machine.limits).containsEntry("loopsInSeedOne 1", Duration.ofSeconds(71 - Integer.parseInt(seeds)))
                .doesNotContainKey("loopsInSeedOne " + base);
    }

    /** A case gets a twentieth of the search's time, or three times that of a usual run, but at most a third. */
    @ParameterizedTest
    @CsvSource({"1, 26", "20, 60", "100, 60"})
    void anEndlessCaseGetsAPartOfTheBudgetAndAPlan(int usualSeconds, long limitSeconds) {
        options.putAll(Map.of("detsim.enumerate", "call-sites,limit:1", "detsim.budget", "10m"));
        machine.runTime = Duration.ofSeconds(usualSeconds);
        machine.isEndless = plan -> !plan.faults().orElse(List.of()).isEmpty();

        assertThat(passes("loopsAfterADiskError"))
                .containsSubsequence("the case with ", "is not judged", "Busiest thread: store/main",
                        "LoopingSamples.forever(", "reproduce: ", "detsim.plan=", "not judged: 1 run", "the case with ",
                        "reproduce: ",
                        "Incomplete checks:", ": cut off, because the case with ")
                .containsOnlyOnce("is not judged").doesNotContain("all pass", "no case is left");
        assertThat(machine.spentInLoops).map(Duration::toSeconds).containsExactly(limitSeconds);
    }

    @Test
    void theSearchContinuesAfterAnEndlessCase() {
        options.putAll(Map.of("detsim.enumerate", "call-sites", "detsim.budget", "10m"));
        machine.isEndless = plan -> !plan.faults().orElse(List.of()).isEmpty();

        assertThat(passes("loopsAfterADiskError")).contains("not judged: 12 runs",
                "12 cases are left, because of the time limit for one run");
    }

    @Test
    void aFurtherFindingIsNotRepeatedAfterTheBudget() {
        options.put("detsim.enumerate", "call-sites,limit:2");
        machine.runTime = Duration.ofSeconds(7);
        EngineTestKit.engine(machine.engine()).selectors(Platform.method(LoopingSamples.class, "ignoresTwoErrors"))
                .configurationParameters(options).execute().testEvents().assertStatistics(tests -> tests.failed(1));

        assertThat(machine.printed())
                .containsSubsequence("2 findings", "finding 2:", "reproduce: ",
                        "detsim.budget leaves no time for this finding")
                .containsOnlyOnce("replaying seed");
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

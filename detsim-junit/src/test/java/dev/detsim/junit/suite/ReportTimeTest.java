package dev.detsim.junit.suite;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.race.RaceRules;
import dev.detsim.junit.engine.TimedMachine;
import dev.detsim.runner.option.KnobSource;
import dev.detsim.runner.option.Knobs;
import dev.detsim.runner.option.Settings;
import dev.detsim.runner.plan.Defaults;
import dev.detsim.runner.session.SubjectRunner;
import dev.detsim.tests.budget.PlainBudgetSamples.FailsAndLoops;
import dev.detsim.tests.budget.PlainBudgetSamples.OneTest;
import dev.detsim.tests.budget.PlainBudgetSamples.TwoTests;
import dev.detsim.tests.sharing.SharesJvms;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.engine.JupiterTestEngine;

/** Plain tests under a budget that is enough for all seeds, but shorter than the time that is set aside for a report. */
@Tag("slow")
@SharesJvms
class ReportTimeTest {
    private final TimedMachine machine = new TimedMachine();
    private final Map<String, String> options = new HashMap<>(Map.of("detsim.all", "true", "detsim.parallel", "1",
            "detsim.races", "off", "detsim.explain", "5m", "detsim.budget", "15s", "detsim.seeds", "60"));

    @Test
    void aClassWhoseTestsHaveAllFailedLeavesItsTimeToTheReport() throws Exception {
        assertThat(failuresOf(OneTest.class)).hasSize(1);
        assertThat(machine.printed()).contains("stopped after").doesNotContain("the late bug");
        options.put("detsim.failures", "all");
        assertThat(failuresOf(OneTest.class)).hasSize(1);
        assertThat(machine.printed()).contains("60 of 60 seeds", "the late bug");
    }

    @Test
    void aKnownFailureDoesNotEndTheSweepUnderAShortBudget(@TempDir Path directory) throws Exception {
        options.put("detsim.baseline", Files.createFile(directory.resolve("empty")).toString());
        failuresOf(OneTest.class);
        var entries = machine.printed().lines().filter(line -> line.contains(" :: id ")).toList();
        options.put("detsim.baseline", Files.write(directory.resolve("baseline"), entries).toString());
        assertThat(failuresOf(OneTest.class)).singleElement().asString().contains("the late bug");
    }

    @Test
    void aFailingPlanOfTheCorpusLeavesTheOtherTestsTheirSeeds(@TempDir Path corpus) throws Exception {
        options.put("detsim.corpus", corpus.toString());
        options.put("detsim.seeds", "2");
        assertThat(failuresOf(TwoTests.class)).hasSize(1);
        options.put("detsim.seeds", "60");
        assertThat(corpus).isNotEmptyDirectory();
        assertThat(failuresOf(TwoTests.class)).hasSize(2);
    }

    @Test
    void aShardRunsAllItsSeedsAfterAFailure(@TempDir Path results) throws Exception {
        options.putAll(Map.of("detsim.shards", "2", "detsim.results", results.toString()));
        for (String shard : List.of("0", "1")) {
            options.put("detsim.shard", shard);
            failuresOf(OneTest.class);
        }
        assertThat(machine.printed()).contains("ran 30 of seeds 0 to 29", "the late bug");
        options.put("detsim.shard", "merge");
        assertThat(failuresOf(OneTest.class)).singleElement().asString().contains("the early bug");
    }

    @Test
    void aSeedThatIsCutOffKeepsTheFailureOfAnEarlierTest() throws Exception {
        options.putAll(Map.of("detsim.seeds", "2", "detsim.timeLimit", "10h", "detsim.explain", "0"));
        machine.isEndless = plan -> plan.seed() == 1;
        assertThat(failuresOf(FailsAndLoops.class)).singleElement().asString().contains("the bug");
        assertThat(machine.printed()).contains("seed 1 is not judged");
    }

    private List<String> failuresOf(Class<?> type) throws Exception {
        machine.runTime = Duration.ofMillis(10);
        var suite = new SuiteClass(TestUnit.ofClass(JupiterTestEngine.class), type, List.of(), Map.of(), false,
                Optional.empty(), new SuiteClass.Order(List.of(), Optional.empty()));
        var source = new KnobSource(name -> Optional.ofNullable(options.get(name)), Set.of(), Map.of());
        var defaults = Defaults.ofPlainTest(1, 1, RaceRules.OFF);
        try (var runner = new SubjectRunner(machine.surroundings(), Settings.of(Knobs.read(source)))) {
            runner.prepare(suite, defaults);
            return runner.run(suite, defaults, _ -> false).tests().values().stream()
                    .filter(test -> test.outcome().isFailed())
                    .map(test -> test.outcome().thrown().orElseThrow().toString()).toList();
        }
    }
}

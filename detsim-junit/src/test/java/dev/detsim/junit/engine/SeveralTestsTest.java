package dev.detsim.junit.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.race.RaceRules;
import dev.detsim.junit.host.ReplayMain;
import dev.detsim.runner.finding.TestOutcome;
import dev.detsim.runner.finding.TestResult;
import dev.detsim.runner.option.KnobSource;
import dev.detsim.runner.option.Knobs;
import dev.detsim.runner.option.Settings;
import dev.detsim.runner.plan.Defaults;
import dev.detsim.runner.session.SubjectRunner;
import dev.detsim.tests.junit.SeveralTests;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A subject of several tests gets a verdict for each, on real worlds, in this JVM and in others. */
@Tag("slow")
class SeveralTestsTest {
    private static final int SEEDS = 6;

    @ParameterizedTest
    @ValueSource(strings = {"detsim.parallel", "detsim.forks"})
    void eachTestFailsByItsOwnFirstSeed(String where) throws Exception {
        var verdicts = run(SEEDS, Map.of(where, "1", "detsim.explain", "0"));
        assertThat(heads(verdicts.tests())).containsExactly(
                Map.entry("good", "Passed"), Map.entry("skipped", "Aborted not here"),
                Map.entry("late", "Failed seed 4 failed: java.lang.AssertionError: planted"),
                Map.entry("early", "Failed seed 2 failed: java.lang.AssertionError: planted"),
                Map.entry("hanging", "Failed seed 3 failed: deadlock: all threads are blocked, and none of them has a"
                        + " timeout"));
        assertThat(verdicts.hasFailed()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = "all")
    void verdictsAreCheckedToo(String share) throws Exception {
        var verdicts = run(2, Map.of("detsim.check", share));
        assertThat(head(verdicts.whole().outcome())).isEqualTo("Passed");
        assertThat(verdicts.tests()).hasSize(5);
    }

    private static TestResult run(int seeds, Map<String, String> settings) throws Exception {
        var around = ReplayMain.surroundings();
        var knobs = Knobs.read(new KnobSource(name -> Optional.ofNullable(settings.get(name)), Set.of(), Map.of()));
        try (var runner = new SubjectRunner(around, Settings.of(knobs))) {
            return runner.run(new SeveralTests(), Defaults.ofPlainTest(seeds, 1, RaceRules.OFF), _ -> false);
        }
    }

    private static Map<String, String> heads(Map<String, TestResult.Verdict> tests) {
        var heads = new LinkedHashMap<String, String>();
        tests.forEach((test, result) -> heads.put(test, head(result.outcome())));
        return heads;
    }

    private static String head(TestOutcome result) {
        return (result.getClass().getSimpleName() + " "
                + result.thrown().map(thrown -> thrown.getMessage().lines().findFirst()
                        .orElseThrow()).orElse(""))
                .strip();
    }
}

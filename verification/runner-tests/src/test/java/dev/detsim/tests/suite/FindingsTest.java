package dev.detsim.tests.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.detsim.Sim;
import dev.detsim.tests.sharing.SharesJvms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.DiscoverySelector;

/** An existing suite gets failures with their classes, a closing table, and a way to adopt detsim gradually. */
@Tag("slow")
@SharesJvms
class FindingsTest {
    private static final String NAME = Findings.class.getName() + "$";

    private record Outcome(String printed, List<String> reports) {
    }

    private static Outcome run(Map<String, String> options, DiscoverySelector... tests) {
        var parameters = new HashMap<>(Map.of("detsim.races", "off"));
        parameters.putAll(options);
        var reports = new ArrayList<String>();
        String printed = Run.printed(
                () -> Run.of(parameters, List.of(tests)).failures().forEach(each -> reports.add(each.toString())));
        return new Outcome(printed, reports);
    }

    @Test
    void failuresAreClassifiedAndRanked() {
        var run = run(Map.of("detsim.all", "true", "detsim.seeds", "300"), selectClass(Findings.Broken.class),
                selectClass(Findings.WeakCache.class), selectClass(Findings.Sleep.class),
                selectClass(Findings.Race.class));

        assertThat(run.printed).contains("4 tests simulated, 1 not simulated, 3 failed").containsSubsequence(
                "Failures, the likeliest bugs first:", "Race.sellsOneSeat", "needs only a thread switch\n",
                "Sleep.waitsLongEnough",
                "needs a delay (", "(Findings.java:",
                "Broken.adds",
                "300 of 300 seeds  fails on a plain JVM too", "Not simulated:", "WeakCache",
                "it needs the garbage collector");
    }

    /** With this option, every seed has spurious wakeups. */
    @Test
    void aSpuriousWakeupIsBlamedOnlyIfItCausesTheFailure() {
        var run = run(Map.of("detsim.all", "true", "detsim.seeds", "100", "detsim.delays", "always"),
                selectClass(Findings.WaitWithoutLoop.class), selectClass(Findings.Sleep.class));

        assertThat(run.printed).containsPattern("waitsLongEnough .* needs a delay")
                .containsPattern("waitsForTheWorker .* needs a spurious wakeup");
    }

    @Test
    void onlyTheMethodThatNeedsAProcessLeavesTheSimulation() {
        var run = run(Map.of("detsim.all", "true", "detsim.seeds", "50", "detsim.explain", "0"),
                selectClass(Findings.OneProcess.class),
                selectClass(Findings.OldOneProcess.class), selectClass(Findings.OrderedProcess.class));

        assertThat(run.reports).singleElement().asString().contains("expected: <0> but was: <-1>");
        assertThat(run.printed).contains("$OneProcess.startsAProcess runs without simulation",
                "$OldOneProcess.startsAProcess runs without simulation", "$OrderedProcess runs without simulation",
                "3 tests simulated, 4 not simulated, 1 failed");
    }

    @Test
    void theFlakyTestSearchNamesThePolluterAndItsVictim() {
        var run = run(Map.of("detsim.hunt", "5s"), selectClass(Findings.Victim.class),
                selectClass(Findings.Polluter.class),
                selectClass(Findings.OldCache.class), selectClass(Findings.Scenario.class));

        assertThat(run.reports).hasSize(2);
        assertThat(run.printed).contains(
                "depends on test order: it passes alone, but fails after " + NAME + "Polluter#switchesTheMode\n",
                "depends on test order: it fails alone, but passes after " + NAME + "OldCache#fills\n");
        assertThat(run.reports)
                .anyMatch(report -> report.contains("-Ddetsim.after=" + NAME + "Polluter#switchesTheMode"));
    }

    @Test
    void victimsOfOnePolluterShareAReplay() {
        var run = run(Map.of("detsim.hunt", "2m"), selectClass(Findings.TwoVictims.class),
                selectClass(Findings.Resetting.class), selectClass(Findings.Skipped.class));
        assertThat(run.reports).hasSize(2);
        assertThat(run.printed).doesNotContain("did not run").containsOnlyOnce("replaying seed").containsSubsequence(
                "  " + NAME + "TwoVictims.",
                "depends on test order: it passes alone, but fails after " + NAME
                        + "Resetting#b; one cause in 2 tests");
    }

    @Test
    void theFlakyTestSearchNamesATestThatLeavesAThread() {
        var run = run(Map.of("detsim.hunt", "30s", "detsim.explain", "1s"), selectClass(Findings.Raced.class),
                selectClass(Findings.Leak.class));
        assertThat(run.reports).singleElement().asString().contains("-Ddetsim.after=" + NAME + "Leak#leavesAThread");
        assertThat(run.printed).contains("races with a thread that " + NAME + "Leak#leavesAThread leaves at work",
                ", after " + NAME + "Leak#leavesAThread\n");
    }

    @Test
    void theFlakyTestSearchLeavesOutATestThatNeverEndsInASimulation() {
        var run = run(Map.of("detsim.hunt", "5s", "detsim.timeLimit", "5s"), selectClass(Findings.Endless.class));
        assertThat(run.reports).isEmpty();
        assertThat(run.printed).contains("Endless.computes runs without simulation",
                "1 test simulated, 1 not simulated, 0 failed");
    }

    @Test
    void failuresAreClassifiedWithoutTimeForShrinking() {
        var run = run(Map.of("detsim.all", "true", "detsim.seeds", "300", "detsim.explain", "1ms"),
                selectClass(Findings.OldPollution.class),
                selectClass(Findings.Sleep.class), selectClass(Findings.Race.class));
        assertThat(run.printed).containsSubsequence("Failures, the likeliest", "Race.sellsOneSeat",
                "needs only a thread switch\n",
                "Sleep.waitsLongEnough", "needs a delay (", " at Findings$Sleep.", "OldPollution.b",
                "depends on test order: it passes alone, but fails after other tests of its class");
    }

    @Test
    void eachTestOfASeedIsClassifiedByItsOwnSymptom() {
        var run = run(Map.of("detsim.all", "true"), selectClass(Findings.BySeed.class));
        assertThat(run.reports).hasSize(3)
                .allMatch(report -> report.contains("Classification: depends on the seed's random values"));
    }

    @Test
    void seedsThatLoadAFontReplay() throws IOException {
        assumeTrue(Findings.anyFont().isPresent(), "the host has no font");
        var run = run(Map.of("detsim.all", "true", "detsim.seeds", "30", "detsim.check", "all"),
                selectClass(Findings.Fonts.class));
        assertThat(run.reports).isEmpty();
        assertThat(run.printed).contains("no replay diverged");
    }

    @Test
    void anOptionRepeatsTheOrder() {
        var victim = selectClass(Findings.Victim.class);
        assertThat(run(Map.of("detsim.all", "true", "detsim.seed", "0"), victim).reports).isEmpty();
        assertThat(run(
                Map.of("detsim.all", "true", "detsim.seed", "0", "detsim.explain", "0", "detsim.after",
                        NAME + "Polluter#switchesTheMode"),
                victim).reports).singleElement().asString().contains("but was: <strict>");
        assertThat(run(
                Map.of("detsim.all", "true", "detsim.seed", "0", "detsim.explain", "0", "detsim.after",
                        NAME + "Polluter#typo"),
                victim).reports).singleElement().asString().contains("detsim.after names [typo]");
    }

    @Test
    void aBaselineAcceptsKnownFailuresAndReportsStaleEntries(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("baseline.txt"),
                NAME + "Broken.subtracts :: java.lang.AssertionError\n");
        var options = Map.of("detsim.all", "true", "detsim.explain", "0", "detsim.baseline", file.toString());
        var first = run(options, selectClass(Findings.Broken.class));
        assertThat(first.reports).hasSize(1);
        assertThat(first.printed).containsSubsequence("no longer fail", "Broken.subtracts", "0 of 10 seeds");

        Files.writeString(file,
                first.printed.substring(first.printed.indexOf("to the baseline:\n")).replaceFirst(".*", ""));
        var checked = new HashMap<>(options);
        checked.put("detsim.check", "all");
        var second = run(checked, selectClass(Findings.Broken.class));
        assertThat(second.reports).isEmpty();
        assertThat(second.printed).containsSubsequence("no replay diverged", "2 tests simulated", "Known failures",
                "Broken.adds", "10 of 10 seeds");
    }

    @Test
    void aKnownFailureDoesNotHideANewOne(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("baseline.txt"),
                NAME + "Simulations.failsInTwoWays :: java.lang.IllegalStateException\n");
        var run = run(Map.of("detsim.explain", "0", "detsim.baseline", file.toString()),
                selectMethod(Findings.Simulations.class, "failsInTwoWays", Sim.class));

        assertThat(run.reports).singleElement().asString().startsWith("seed 3 failed");
    }

    @Test
    void aBudgetEndsAStressTestAndLeavesTimeForTheNextOne() {
        var run = run(Map.of("detsim.explain", "0", "detsim.budget", "20s"), selectClass(Findings.Simulations.class));

        assertThat(run.printed).contains("Simulations.stress: stopped after ", "its share of detsim.budget");
        assertThat(run.reports).singleElement().asString().startsWith("seed 1 failed");
    }
}

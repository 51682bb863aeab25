package dev.detsim.tests.verdict;

import static dev.detsim.tests.verdict.Verdict.FAILED;
import static dev.detsim.tests.verdict.Verdict.PASSED;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A baseline entry excuses its failure in every seed, and no failure of the same assertion that has another cause. */
@Tag("slow")
class BaselineCauseTest {
    @TempDir
    Path home;

    /** The entries come from other seeds than those that they must excuse. */
    @ParameterizedTest
    @CsvSource({"delayThenRace, delay@[12]ms, preemption", "raceThenDelay, preemption, delay@[12]ms",
        "marginShrinks, delay@32ms, delay@[12]ms", "inputThenRace, undisturbed, preemption",
        "killThenPause, kill, pause@128ms",
        "wakeupThenRace, wakeup, preemption", "leaseShrinks, pause@1024ms, pause@(16|32)ms"})
    void anotherCauseNeedsItsOwnEntry(String test, String accepted, String other) throws Exception {
        var entries = build(test).withBaseline(List.of()).run().newEntries();
        var build = build(test).with("base=1000").withBaseline(entries);

        assertThat(causes(entries)).singleElement().asString().matches(accepted);
        assertThat(build.run().expect(test, PASSED).section(BuildResult.KNOWN)).singleElement().asString()
                .doesNotContain("outdated");
        assertThat(causes(build.runEdited().expect(test, FAILED).newEntries())).singleElement().asString()
                .matches(other);
    }

    @Test
    void oneBuildPrintsTheEntriesForAllCausesOfABug() throws Exception {
        var entries = build("killOrPause").withBaseline(List.of()).run().newEntries();

        assertThat(causes(entries)).containsExactly("kill", "pause@128ms");
        build("killOrPause").withBaseline(entries).run().expectStatus(0);
    }

    @Test
    void aRaceAmongHarmlessFaultsStaysExcusedAndExcusesNoFault() throws Exception {
        String test = "raceThenKill";
        // A fragile entry excuses only its own kinds of faults, so the baseline needs enough seeds to meet each kind.
        var entries = build(test).with("seeds=200").withBaseline(List.of()).run().newEntries();
        var build = build(test).with("base=1000").withBaseline(entries);

        assertThat(causes(entries)).containsExactlyInAnyOrder("preemption", "fragile-kill", "fragile-pause");
        build.run().expect(test, PASSED);
        assertThat(causes(build.runEdited().expect(test, FAILED).newEntries())).containsExactly("kill");
    }

    @Test
    void aBudgetForksAndShardsJudgeAlike() throws Exception {
        String test = "delayThenRace";
        var build = build(test).acceptingFailures();
        build.with("budget=1m", "forks=1").run().expect(test, PASSED);
        build.with("budget=1m").runEdited().expect(test, FAILED);
        for (boolean isEdited : List.of(false, true)) {
            var sharded = build.with("shards=2", "results=" + home.resolve("results-" + isEdited));
            run(sharded.with("shard=0"), isEdited);
            run(sharded.with("shard=1"), isEdited);
            run(sharded.with("shard=merge"), isEdited).expect(test, isEdited ? FAILED : PASSED);
        }
    }

    @Test
    void theShardsOfAFaultSearchStoreTheirKnownFailures() throws Exception {
        var sharded = Build.of(home, SimulationSamples.class, "staleLock").with("enumerate=faults").acceptingFailures()
                .with("shards=2", "results=" + home.resolve("results"));
        sharded.with("shard=0").run().expectStatus(0);
        sharded.with("shard=1").run().expectStatus(0);

        assertThat(sharded.with("shard=merge").run().expect("staleLock", PASSED).section(BuildResult.KNOWN))
                .singleElement().asString().contains("-kill");
    }

    @Test
    void theEntryOfATestOrderDoesNotExcuseTheUsualOrder() throws Exception {
        var hunt = Build.of(home, CauseSamples.OrderThenAlways.class).with("hunt=1ms");
        var entries = hunt.withBaseline(List.of()).run().newEntries();

        assertThat(causes(entries)).containsExactly("order");
        hunt.withBaseline(entries).run().expectStatus(0);
        Build.of(home, CauseSamples.OrderThenAlways.class).with("all=true", "seeds=2").withBaseline(entries).runEdited()
                .expect("test", FAILED);
    }

    private static BuildResult run(Build build, boolean isEdited) throws Exception {
        return isEdited ? build.runEdited() : build.run();
    }

    private static List<String> causes(List<String> entries) {
        return entries.stream().map(entry -> entry.replaceFirst(".* :: id \\p{XDigit}+-", "")).toList();
    }

    private Build build(String test) {
        return Build.of(home, CauseSamples.class, test).with("seeds=40");
    }
}

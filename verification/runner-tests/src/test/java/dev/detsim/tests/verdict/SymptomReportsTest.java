package dev.detsim.tests.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.sharing.SharesJvms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reports, groups, shrinking, baselines and notices all read the record of symptoms. */
@SharesJvms
class SymptomReportsTest {
    @TempDir
    Path home;

    private Build build(String method) {
        return Build.of(home, SymptomSamples.class, method);
    }

    /** Returns the report of the first failure, as the JSON report has it. */
    private static String reportOf(BuildResult result) throws IOException {
        return Files.readString(result.expectStatus(1).reportFile())
                .replaceFirst("(?s).*?\"report\": ?\"(seed .*?)\\\\nReplay:.*", "$1").replace("\\n", "\n");
    }

    @Test
    void aReportStartsWithTheRareSymptomUncut() throws Exception {
        assertThat(reportOf(build("failsLongAfterARareError").run()))
                .containsPattern(
                        "reproduce: .*\nSymptoms that passing runs rarely have:\n  5.0\\d+ s  server/main  WARN the index (is very, ){40}very stale"
                                + " \\(in 0 of 1 passing run\\)\nMinimal trigger");
    }

    @Tag("slow")
    @Test
    void furtherSeedsRunIfNoneHasPassed() throws Exception {
        assertThat(
                reportOf(build("failsLongAfterARareError").with("base=1", "seeds=2", "parallel=1", "explain=1m").run()))
                .containsPattern("rarely have:\n.*very stale \\(in 0 of \\d+ passing runs\\)\nMinimal trigger");
    }

    @Test
    void anExitShowsItsExceptionAlthoughAnEarlierSymptomHadIt() throws Exception {
        assertThat(reportOf(build("exitsWithAnEarlierException").run()))
                .containsPattern(
                        "(?s)the log is empty.*the disk is full.*exits with status 1[^\n]*\n +java.io.IOException: the log is empty");
    }

    @Tag("slow")
    @Test
    void crashLoopsAreGroupedByTheirExceptions() throws Exception {
        assertThat(build("crashLoops").with("failures=all").run().expectStatus(1).console())
                .containsPattern(
                        "2 seeds, from seed 0: .*no answer.*; server exits with status 1: java.io.IOException: epoch 0 is too old\n")
                .containsPattern(
                        "  seed 1: .*no answer.*; server exits with status 1: java.io.IOException: invalid magic number\n");
    }

    @Tag("slow")
    @Test
    void shrinkingKeepsTheCauseInTheServer() throws Exception {
        assertThat(reportOf(build("crashLoops").with("explain=1m").run())).contains("operations damage, restore",
                "epoch 0 is too old");
    }

    @Tag("slow")
    @Test
    void aNewBaselineEntryExcusesOnlyItsOwnCause() throws Exception {
        var all = build("crashLoops").with("failures=all");
        var entries = all.withBaseline(List.of()).run().newEntries();

        assertThat(entries).hasSize(2).anyMatch(
                entry -> entry.contains("(server: java.io.IOException in") && entry.contains("invalid magic number"));
        all.withBaseline(entries).run().expectStatus(0);
        all.withBaseline(entries.subList(0, 1)).run().expectStatus(1);
        all.withBaseline(entries).runEdited().expectStatus(1);
    }

    @Test
    void anEntryForHealthyServersExcusesNoCrashLoop() throws Exception {

        var healthy = build("crashLoops").with("base=3", "seeds=2").withBaseline(List.of()).runEdited().newEntries();

        build("crashLoops").with("base=3", "seeds=2").withBaseline(healthy).runEdited().expectStatus(0);
        build("crashLoops").withBaseline(healthy).run().expectStatus(1);
    }

    @Test
    void anEntryOfAnEarlierReleaseStillExcusesEveryCause() throws Exception {
        var entry = SymptomSamples.class.getName()
                + ".crashLoops :: org.opentest4j.AssertionFailedError :: id d74e516646cc";

        assertThat(build("crashLoops").withBaseline(List.of(entry)).run().expectStatus(0).console())
                .contains("covers several failures");
    }

    @Test
    void aKnownFailureHidesNoLikelyBug() throws Exception {
        var known = build("failsAndLaterExits").acceptingFailures();
        assertThat(known.run().expectStatus(0).console()).doesNotContain("failed no run");
        assertThat(known.runEdited().expectStatus(0).console()).contains("1 notice", "exits with status 3");
        known.with("symptoms=fail").run().expectStatus(0);
        var regression = known.with("symptoms=fail").runEdited().expectStatus(1);
        assertThat(regression.console()).contains("exits with status 3");
        var entries = new ArrayList<>(regression.newEntries());
        entries.addAll(build("failsAndLaterExits").withBaseline(List.of()).run().newEntries());
        known.withBaseline(entries).with("symptoms=fail").runEdited().expectStatus(0);
    }

    @ParameterizedTest
    @CsvSource({"losesAThread, notice", "losesAThread, fail", "survivesAProgrammingError, fail"})
    void aKnownFailureIsNotItsOwnLikelyBug(String program, String mode) throws Exception {
        assertThat(build(program).with("symptoms=" + mode).acceptingFailures().run().expectStatus(0).console())
                .doesNotContain("failed no run");
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"notice, 0", "fail, 1"})
    void aCacheWhoseSecondComputationFailsTheTestIsADataRace(String races, int status) throws Exception {
        assertThat(build("startsAServiceOnce").with("races=" + races).run().expectStatus(status).console())
                .contains("1 data race", "Service.state").doesNotContain("only in the detector's JVM");
    }

    @Test
    void aPassingTestListsEachLikelyBugOnceWithItsCommand() throws Exception {
        String name = SymptomSamples.class.getName() + ".handle";
        var build = build("survivesAProgrammingError");

        assertThat(build.run().expectStatus(0).console())
                .containsOnlyOnce("has logged a programming error (2 runs, first in seed 2")
                .contains("name: " + name)
                .containsPattern("IndexOutOfBoundsException: Index 1 .*\n    reproduce: .*detsim.seed=2\\b");
        assertThat(build.with("seed=2").run().expectStatus(0).console()).contains("1 notice");
        assertThat(build.with("symptoms=notice,-" + name).run().expectStatus(0).console())
                .doesNotContain("failed no run");
        assertThat(build.with("symptoms=off").run().expectStatus(0).console()).doesNotContain("failed no run");
        assertThat(build.with("symptoms=sometimes").run().expectStatus(1).console())
                .contains("expected notice, fail or off");
    }

    @Test
    void theMergeOfShardsListsTheirLikelyBugs() throws Exception {
        var build = build("survivesAProgrammingError").with("shards=1", "results=" + home.resolve("results"));
        build.with("shard=0").run().expectStatus(0);

        assertThat(build.with("shard=merge").run().expectStatus(0).console()).contains("(2 runs, first in seed 2");
    }

    @Tag("slow")
    @Test
    void aLikelyBugThatFailsTheTestShrinksAndItsPlanNeedsNoOption() throws Exception {
        Path plan = home.resolve("minimal.txt");
        var build = build("survivesAProgrammingError");

        assertThat(reportOf(build.with("symptoms=fail", "explain=1m", "planTo=" + plan).run()))
                .startsWith("seed 2 failed: node [server] has logged a programming error")
                .contains("operation second");
        build.with("plan=" + plan).run().expectStatus(1);
    }

    @Tag("slow")
    @Test
    void aReportShowsTheCommandsOnTheKeyThatTheCheckRead() throws Exception {
        assertThat(reportOf(build("readsAStaleKey").with("explain=1m").run())).containsPattern(
                "Requests that touched \\[stock], up to its last read:\n.*GET stock -> nil\n.*DEL stock -> 0\n.*SET stock 5 -> OK\n.*GET stock -> 5\n");
    }

    @Test
    void aReportShowsOnlyTheFailingTestOfAClass() throws Exception {
        assertThat(reportOf(Build.of(home, SymptomSamples.TwoTests.class).with("all=true", "seeds=2").run()))
                .contains("from the failing test").doesNotContain("from the earlier test");
    }
}

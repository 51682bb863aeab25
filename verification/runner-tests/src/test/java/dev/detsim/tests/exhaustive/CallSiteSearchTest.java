package dev.detsim.tests.exhaustive;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The search by call site finds the bugs that need a fault at one call, and a pass says what it has covered. */
class CallSiteSearchTest {
    private static Outcome search(String program, String... options) {
        return Outcome.of(CallSitePrograms.class, program, options);
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            stopsAccepting | single EMFILE in accept at CallSitePrograms.greets(
            losesTheBackupInRecovery | , then
            ignoresAFailedWrite | , then kill before the end of the faults
            ignoresAFailedRename | single EIO in rename at CallSitePrograms.
            assumesThatALookupIsFast | thread stall in lookup at CallSitePrograms.
            assumesThatItsWriterIsFaster | thread stall in open at CallSitePrograms.
            keepsAPartialRecord          | ENOSPC in write at CallSitePrograms.
            dropsAMessage                | lasting ECONNRESET in a request to a stub from Checkout.charge(
            """)
    void findsEachBugAndItsPlanReplays(String program, String location) throws IOException {
        var found = search(program);

        assertThat(found.failed() + found.findingsFile()).contains(location);
        assertThat(search(program, "plan", found.plan()).failed()).doesNotContain("diverged", "never reached");
    }

    @ParameterizedTest
    @ValueSource(strings = {"stopsAccepting", "losesTheBackupInRecovery", "assumesThatItsWriterIsFaster"})
    void aFaultBeforeEachOperationMissesThem(String program) {
        assertThat(search(program, "enumerate", "faults").passed()).doesNotContain("call stacks");
    }

    @ParameterizedTest
    @ValueSource(strings = {"call-sites", "faults"})
    void theOutputOfAFailingCaseGoesToAFile(String search) {
        String line = search("hasTwoBugsWithOneTrigger", "enumerate", search).failed().lines()
                .filter(each -> each.startsWith("Node output:"))
                .findFirst().orElseThrow();
        assertThat(Path.of(line.substring("Node output: ".length()))).content().contains("the node starts");
    }

    @Test
    void eachLocationOfAFailureHasItsOwnPlan() throws IOException {
        var found = search("ignoresAFailedWrite");
        Path first = Path.of(found.plan());
        String second = first.getFileName().toString().replace(".plan", "-2.plan");
        assertThat(found.failed()).contains("for the other locations, in the same directory: " + second);
        assertThat(first.resolveSibling(second)).content().isNotEqualTo(Files.readString(first));
        assertThat(search("ignoresAFailedWrite", "plan", first.resolveSibling(second).toString()).failed())
                .doesNotContain("diverged", "never reached");
    }

    @Test
    void aReportComparesSymptomsWithThePassingRunsOfTheSearch() {
        assertThat(search("stopsAccepting").failed()).containsPattern("no greeting.* of \\d+ passing runs");
    }

    @Test
    void theClientsRetryAbsorbsASingleError() throws IOException {
        assertThat(search("dropsAMessage").findingsFile()).doesNotContain("single ECONNRESET");
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"keepsAccepting", "recovers", "retriesAFailedWrite", "keepsAMessage"})
    void theFixedProgramsPassWithEveryStackTried(String program) {
        assertThat(search(program).passed()).containsPattern("call stacks: ([1-9]\\d*) seen, \\1 tried")
                .contains(": all pass", "no case is left");
    }

    @Test
    void eachStackIsTriedOnceBeforeAnyIsTriedTwice() {
        assertThat(search("recovers", "enumerate", "call-sites,limit:6").passed())
                .containsSubsequence(" seen, 6 tried", "6 cases", "left, because of limit:6",
                        "most nodes down at once: 1 of 1");
    }

    @Test
    void aPassStatesTheRestartsThatAreLeft() {
        assertThat(search("ignoresAFailedWrite", "enumerate", "call-sites,limit:2").passed())
                .containsPattern("not restarted yet: [12] cases? in which a process survived a disk fault");
    }

    @Test
    void aRestartThatWasChosenAndDidNotRunIsStillLeft() {
        assertThat(search("ignoresAFailedWrite", "failures", "1", "parallel", "1").failed())
                .contains("not restarted yet: 1 case ");
    }

    @Test
    void aCaseThatMissesItsCallIsCountedAndItsOwnFailureIsReported() {
        System.clearProperty(CallSitePrograms.HAS_RUN);
        assertThat(search("writesOnlyInItsFirstRun").passed()).contains("1 seen, 0 tried",
                "1 case did not reach the intended call");
        System.clearProperty(CallSitePrograms.HAS_RUN);
        assertThat(search("failsWithoutItsWrite").failed()).containsSubsequence("[the write]",
                "1 with kill before mkdir");
    }

    @Test
    void aKnownFailureHidesNoSecondBugWithItsTrigger() {
        assertThat(search("hasTwoBugsWithOneTrigger").failed()).contains("[the first bug]", "[the second bug]",
                "no case is left");
    }

    @Tag("slow")
    @Test
    void theResultDoesNotDependOnTheNumberOfWorkers() {
        Function<String, List<String>> cases =
                workers -> search("losesTheBackupInRecovery", "parallel", workers, "date", "2027-01-01").printed()
                        .lines()
                        .filter(line -> line.matches(" +\\d+ (with|cases).*")).toList();

        assertThat(cases.apply("4")).isNotEmpty().isEqualTo(cases.apply("1"));
    }

    @Tag("slow")
    @Test
    void shardsShareTheStacksOfBothSearches(@TempDir Path results) {
        Function<String, Outcome> shard = which -> search("losesTheBackupInRecovery", "enumerate", "faults,call-sites",
                "shards", "2", "shard", which, "results", results.toString());

        assertThat(shard.apply("0").passed()).contains("part of the fault search", "part of the search by call site");
        shard.apply("1").passed();
        assertThat(shard.apply("merge").failed()).contains("a fault before each operation", "search by call site",
                ", then ");
    }

    @Test
    void aPassSaysThatItHasTriedASampleOfTheCalls() {
        assertThat(search("overwritesAFailedAppend").passed()).contains("no case is left in the sample",
                "only a sample of the calls at 1 call stack");
    }

    @Test
    void aSearchWithoutACaseIsAnErrorUnlessAnOptionHasAskedForIt() {
        assertThat(search("hasNoFaultForItsCalls").failed())
                .contains("asks to enumerate call sites, but no call of the targets can get a fault");
        assertThat(search("hasNoFaultForItsCalls", "enumerate", "call-sites").passed())
                .contains("nothing was enumerated: no call").doesNotContain("all pass");
    }

    @Test
    void aTestWithoutTargetsSaysSo() {
        assertThat(search("hasNoTargets").failed())
                .contains("asks to enumerate call sites, but the test does not call sim.faults");
    }

    @Test
    @Tag("slow")
    void theReplayOfACaseDoesNotAdviseToShrinkItsSeed() {
        assertThat(search("stopsAccepting", "plan", search("stopsAccepting").plan(), "explain", "1m").failed())
                .contains("Minimal trigger: not computed, because the run repeats a saved plan");
    }

    @Test
    @Tag("slow")
    void aCaseRunsInAForkAndIsShrunkAndSavedInTheCorpus(@TempDir Path corpus) throws IOException {
        assertThat(search("stopsAccepting", "explain", "1m", "forks", "1", "corpus", corpus.toString()).failed())
                .containsSubsequence(
                        "Minimal trigger: 1 fault", " with EMFILE (Too many open files)",
                        "CallSitePrograms.greets(", "Replay: verified in a fresh JVM");
        try (var files = Files.list(corpus)) {
            assertThat(files).singleElement(InstanceOfAssertFactories.PATH).content()
                    .contains("fault socket-error server before ");
        }
        assertThat(search("stopsAccepting", "explain", "1m", "corpus", corpus.toString()).failed())
                .contains("Minimal trigger: not computed, because the run repeats a saved plan");
    }
}

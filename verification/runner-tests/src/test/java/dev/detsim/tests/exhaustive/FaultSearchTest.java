package dev.detsim.tests.exhaustive;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A fault before each operation finds the bugs that one moment decides, and a pass says what it has covered. */
class FaultSearchTest {
    @Tag("slow")
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"noChecksum | power failure before fsync at Journal.add(",
        "snapshotNotFsynced | power failure before ",
        "truncatesBeforeRename | power failure before rename at Journal.snapshot(",
        "recoveryTruncatesFirst | , then power failure before ",
        "confirmsWithoutFsync | 1 with power failure before the end of the faults",
        "trustsASynchronousWrite | 1 with power failure before sync-write",
        "ignoresAWriteError | disk error before write"})
    void findsEachStorageBug(String program, String location) {
        assertThat(Outcome.of(StoragePrograms.class, program).failed()).contains(location, "-Ddetsim.plan=");
    }

    @Test
    void aBugInRecoveryNeedsTheSecondFault() {
        assertThat(Outcome.of(StoragePrograms.class, "recoveryTruncatesFirst", "enumerate", "faults").printed())
                .contains("all pass, under one schedule");
    }

    @Tag("slow")
    @Test
    void theCorrectJournalPassesWithEveryStateAndSecondFault() {
        assertThat(
                Outcome.of(StoragePrograms.class, "correct", "enumerate", "fault-pairs,disk-states,limit:40").passed())
                .containsSubsequence("a fault before each operation", "all pass", "after the last operation",
                        "second fault: ", "which is all of them");
    }

    @Test
    void aPassStatesWhatWasCovered() {
        assertThat(Outcome.of(PaymentPrograms.class, "paysOnce").passed()).contains(
                "PaymentPrograms.paysOnce: a fault before each operation, 6 cases, 7 runs: all pass, under one schedule",
                "  connection reset: before 3 sends, before 3 replies\n");
    }

    @Test
    void aLostReplyIsGroupedByItsLocationAndItsPlanReplays() {
        var found = Outcome.of(PaymentPrograms.class, "paysTwice");
        assertThat(found.failed()).contains("3 failed",
                "  3 with connection reset before reply from bank at PaymentPrograms.serve(");
        assertThat(Outcome.of(PaymentPrograms.class, "paysTwice", "plan", found.plan()).failed())
                .contains("the payments")
                .doesNotContain("diverged");
    }

    @Test
    void aReplyThatNeverComesNeedsATimeout() {
        assertThat(Outcome.of(PaymentPrograms.class, "waitsForEver").failed()).contains("6 cases, 7 runs: 6 failed",
                "silent connection before reply", "app/call waits for bytes from bank:80");
        assertThat(Outcome.of(PaymentPrograms.class, "timesOut").passed())
                .contains("silent connection: before 3 sends, before 3 replies");
    }

    @Test
    void aLimitTakesEachLocationFirstAndNamesTheRest() {
        assertThat(Outcome.of(PaymentPrograms.class, "paysTwice", "enumerate", "faults,limit:2").failed()).contains(
                "a fault before some operations, 2 of 6 cases",
                "left out 4 first faults at 2 code locations, because of limit:2",
                "    2: connection reset before send at PaymentPrograms.pay(",
                "1 with connection reset before reply");
        assertThat(Outcome.of(PaymentPrograms.class, "paysOnce", "enumerate", "faults,limit:1").passed())
                .contains("no case at all for 1 code location");
    }

    @Tag("slow")
    @Test
    void theResultDoesNotDependOnTheNumberOfWorkers() throws IOException {
        var alone = Outcome.of(StoragePrograms.class, "noChecksum", "parallel", "1", "date", "2027-01-01");
        var plan = Files.readString(Path.of(alone.plan()));
        var together = Outcome.of(StoragePrograms.class, "noChecksum", "parallel", "4", "date", "2027-01-01");
        assertThat(Path.of(together.plan())).hasContent(plan);
        assertThat(together.printed().lines().findFirst()).isEqualTo(alone.printed().lines().findFirst());
    }

    @Tag("slow")
    @Test
    void shardsShareTheCasesAndTheMergeStepNeedsThemAll(@TempDir Path results) {
        Function<String, Outcome> shard = which -> Outcome.of(PaymentPrograms.class, "paysTwice", "shards", "2",
                "shard", which, "results", results.toString());
        assertThat(shard.apply("0").passed()).contains("this shard's part of the fault search: 3 runs, all pass");
        assertThat(shard.apply("merge").failed()).contains("Run shard 1 again");
        assertThat(shard.apply("1").passed()).contains("3 runs, some failed");
        assertThat(shard.apply("merge").failed()).contains("6 cases, 7 runs: 3 failed", "the payments");
    }

    @Test
    @Tag("slow")
    void aFailureIsShrunkAndSavedInTheCorpus(@TempDir Path corpus) throws IOException {
        assertThat(Outcome
                .of(StoragePrograms.class, "noChecksum", "explain", "1m", "forks", "1", "corpus", corpus.toString())
                .failed())
                .containsSubsequence("Minimal trigger: 1 fault", "just before fsync log at ",
                        "Replay: verified in a fresh JVM");
        try (var files = Files.list(corpus)) {
            assertThat(files).singleElement(InstanceOfAssertFactories.PATH).content().contains("\nformat 9\n",
                    "\noption diskstates ", " before fsync ");
        }
        assertThat(Outcome.of(StoragePrograms.class, "noChecksum", "enumerate", "off", "corpus", corpus.toString())
                .failed())
                .contains("ran 1 plan from the corpus, 1 failed");
    }

    @Test
    void aTestWithoutFaultsIsAnErrorUnlessAnOptionAsksForAllTests() {
        assertThat(Outcome.of(StoragePrograms.class, "hasNoFaults").failed())
                .contains("the test does not call sim.faults");
        assertThat(Outcome.of(StoragePrograms.class, "hasNoFaults", "enumerate", "faults").passed()).contains("warning",
                "nothing was enumerated");
        assertThat(Outcome.of(StoragePrograms.class, "isMisspelled").failed())
                .contains("enumerate is [fault]: expected off, or");
    }

    @Test
    void theLastFaultComesBeforeTheTeardown() {
        assertThat(Outcome.of(StoragePrograms.WithTeardown.class, "idles").passed())
                .contains("kill: after the last operation");
    }

    @Test
    void aFailedAssumptionIsNoPass() {
        assertThat(Outcome.of(StoragePrograms.class, "assumesTooMuch").passed()).contains("an assumption fails")
                .doesNotContain("all pass");
    }

    @Test
    void defaultSeedsReachAShortTest() {
        assertThat(Outcome.of(PaymentPrograms.class, "paysTwiceUnderSeeds").failed()).contains("the payments");
    }

    @Test
    void aSweepSaysWhenMostSeedsHadNoFault() {
        assertThat(Outcome.of(StoragePrograms.class, "endsAtOnce").passed())
                .contains("endsAtOnce: 20 of 20 seeds ended before their first fault");
    }
}

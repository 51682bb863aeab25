package dev.detsim.tests.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.detsim.runner.SeedSweep;
import dev.detsim.tests.sharing.SharesJvms;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The first screen of a report names the cause of a failure that needs a fault. */
@Tag("slow")
@SharesJvms
class FaultReportsTest {
    private static String firstScreen(SeedSweep.Body body) {
        var report = catchThrowable(() -> SeedSweep.seeds(300).run(body));
        assertThat(report).asString().contains("Replay: verified").doesNotContain("dev.detsim.workload", "-driver",
                "eventually");
        return String.valueOf(report).lines().limit(25).collect(Collectors.joining("\n"));
    }

    @Test
    void theWindowOfAKillLiesBetweenTheTwoCallsThatMustBeAtomic() {
        assertThat(firstScreen(FaultyPrograms::earlyDirectory))
                .contains("Recovery: newest/data is missing; in the passing run, it ")
                .containsPattern(
                        "the run fails if store is killed\n  after  store/main: mkdir newest .*FaultyPrograms.compact.*\n"
                                + "  before store/main: open data .*FaultyPrograms.compact")
                .containsSubsequence("Timeline", "mkdir newest", "is killed");
    }

    @Test
    void theFileThatRecoveryReadsComesBeforeLargerLosses() {
        assertThat(firstScreen(FaultyPrograms::lostState))
                .containsPattern("Recovery: state .* was lost.*\n  app/call .* in FaultyPrograms.load")
                .contains("write 2 bytes to state").doesNotContain(".log has");
    }

    @Test
    void aTornRecordNamesTheOwnFrameTheCutOffFsyncAndTheRead() {
        assertThat(firstScreen(FaultyPrograms::tornRecord))
                .containsPattern("(?s)at .*org.h2.*… at \\S*FaultyPrograms.parse.*\nreproduce: ")
                .containsPattern("Recovery: journal .*the power failed between the write and the end of its fsync.*\n"
                        + "  store/main reads it in FaultyPrograms.readRecords");
    }

    @Test
    void aLossThatWasOverwrittenIsNotTheStateThatRecoveryFinds() {
        assertThat(firstScreen(FaultyPrograms::overwrittenLoss)).contains("Recovery: state has 1 byte: \"7\"")
                .containsSubsequence("Timeline", "write 1 byte to next", "rename next -> state");
    }

    @Test
    void aResourceThatTheClassPathLacksIsNoPartOfRecovery() {
        assertThat(firstScreen(FaultyPrograms::missingResource)).contains("Recovery: state has 1 byte")
                .doesNotContain("optional.xml is missing");
    }

    @Test
    void aRetryShowsBothMessagesAndNoMemoryAccess() {
        assertThat(firstScreen(FaultyPrograms::retriedAdd))
                .containsPattern("Minimal trigger: 1 fault, [1-5] operations")
                .containsPattern("(?s)Timeline.*(sends \"ADD [1-5]).*reset.*\\1").doesNotContain(".requests");
    }

    @Test
    void aStallStartsFromTheFirstOperationThatDidNotFinish() {
        assertThat(firstScreen(FaultyPrograms::missingTimeout))
                .containsPattern(
                        "Stall: test/client\\d does not finish \\[client.*waits for bytes from server:7000.*Connection.call.*\n"
                                + "  last progress, .*sends \"ADD");
    }

    /** The bean exists in this JVM, but not in that of the replay, where its constructor looks for a file. */
    @Test
    void theFirstUseOfTheOperatingSystemBeanDoesNotChangeARun() {
        assertThat(ManagementFactory.getOperatingSystemMXBean()).isNotNull();
        assertThat(firstScreen(sim -> sim.node("app").main(() -> new CountDownLatch(1).await()).start().call(() -> {
            Files.createDirectory(Path.of("/data"));
            String name = ManagementFactory.getOperatingSystemMXBean().getName();
            Thread.sleep(1);
            throw new AssertionError("runs on " + name);
        }))).contains("runs on");
    }
}

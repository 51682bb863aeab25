package dev.detsim.tests.verdict;

import static dev.detsim.tests.verdict.Verdict.FAILED;
import static dev.detsim.tests.verdict.Verdict.PASSED;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The runs of every search count toward the one verdict of their test. */
class SearchVerdictTest {
    @TempDir
    Path home;

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"twoMessages", "twoMessagesAfterFaults", "twoCauses", "twoWrappedCauses"})
    void differentBugsAtOneLineAreBothReported(String test) throws Exception {
        var result = simulation(test).with("failures=all").withBaseline(List.of()).run().expect(test, FAILED);
        assertThat(result.console()).contains("money was lost", "two leaders");
        assertThat(result.newEntries()).hasSize(2);
    }

    @Test
    void oneBugWithDifferentValuesIsReportedOnce() throws Exception {
        var result = simulation("oneAssertionWithManyValues").with("failures=all").withBaseline(List.of()).run();
        assertThat(result.newEntries()).hasSize(1);
        assertThat(result.console()).containsOnlyOnce("Fingerprint:");
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"staleLock, faults, faults", "lostPages, disk-states, faults",
        "preemptedWriter, schedules:1h, schedules"})
    void searchHasOneReportEntryWithItsCheckAndPlan(String test, String search, String check) throws Exception {
        var build = simulation(test).with("enumerate=" + search);
        assertThat(build.runEdited().expect(test, PASSED).check(test, check).text("status")).isEqualTo("complete");
        var result = build.run().expect(test, FAILED);
        var failure = result.failures(test).getFirst();
        assertThat(result.check(test, check).text("status")).isEqualTo("found a failure");
        assertThat(failure.text("check")).isEqualTo(check);
        Path plan = Files.writeString(home.resolve("plan.txt"), failure.text("plan"));
        assertThat(simulation(test).with("plan=" + plan).run().expect(test, FAILED).console())
                .contains("the rare state");
    }

    @Test
    void abortedSchedulesDoNotCountAsPassing() throws Exception {
        String test = "abortsInEverySchedule";
        var result = simulation(test).run();
        assertThat(result.console()).doesNotContainPattern("schedules? with .* pass");
        assertThat(result.expect(test, PASSED).check(test, "schedules").text("status")).isNotIn("", "complete");
        assertThat(result.lists(BuildResult.INCOMPLETE, test)).as(result.output()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"laterSeedReadsTheConsole", "laterFaultReadsTheConsole"})
    void failureIsPrintedBeforeTheSearchEnds(String test) throws Exception {
        var result = simulation(test).with("failures=all", "parallel=1", "progress=0", "watchdog=10m").run();
        assertThat(result.expect(test, FAILED).console()).contains("money was lost")
                .doesNotContain("nothing was printed", "Exception");
    }

    @Test
    @Tag("slow")
    void faultSearchUsesAllForksWithOneSeed() throws Exception {
        Path log = Files.createFile(home.resolve("jvms.txt"));
        simulation("logsItsJvm").with("forks=2").runInChildJvm(List.of("-D" + SimulationSamples.LOG + "=" + log))
                .expect("logsItsJvm", PASSED);
        assertThat(Files.readAllLines(log)).anyMatch(line -> line.endsWith(" 2"));
    }

    @Test
    @Tag("slow")
    void orderSearchRunsInForks() throws Exception {
        Path log = Files.createFile(home.resolve("jvms.txt"));
        System.setProperty(SimulationSamples.LOG, log.toString());
        try {
            Build.of(home, PlainSamples.LogsItsJvm.class).with("hunt=1ms", "forks=1").run().expectStatus(0);
        } finally {
            System.clearProperty(SimulationSamples.LOG);
        }
        assertThat(Files.readAllLines(log)).isNotEmpty()
                .noneMatch(line -> line.startsWith(ProcessHandle.current().pid() + " "));
    }

    @Test
    @Tag("slow")
    void seedThatFailsDuringTheStaleReadCheckFailsTheTest() throws Exception {
        var build = plain(PlainSamples.FailsInALaterSeed.class);
        build.run().expect("counts", PASSED);
        build.with("races=notice", "explain=5m").run().expect("counts", FAILED);
    }

    @Test
    @Tag("slow")
    void harmlessDataRaceIsInTheClosingTable() throws Exception {
        var result = simulation("dataRace").with("races=notice").run().expect("dataRace", PASSED);
        assertThat(result.section("Data races:")).as(result.output()).anyMatch(row -> row.contains("unguarded"));
    }

    private Build simulation(String method) {
        return Build.of(home, SimulationSamples.class, method);
    }

    private Build plain(Class<?> type, String... methods) {
        return Build.of(home, type, methods).with("all=true", "seeds=3");
    }
}

package dev.detsim.tests.verdict;

import static dev.detsim.tests.verdict.Verdict.ABORTED;
import static dev.detsim.tests.verdict.Verdict.FAILED;
import static dev.detsim.tests.verdict.Verdict.PASSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.sharing.SharesJvms;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A budget shortens every check, but turns none off. No machine can finish the seeds that these tests request. */
@SharesJvms
class BudgetVerdictTest {
    @TempDir
    Path home;

    @Test
    void seedsThatRunOutOfTimePassInEveryOutput() throws Exception {
        var result = budgeted("passes").run().expect("passes", PASSED);
        assertThat(result.report().text("unfinished")).isEmpty();
        assertThat(result.check("passes", "seeds").text("status")).isEqualTo("out of time");
    }

    @Test
    void proveAcceptsTheReportOfABudgetedBuild() throws Exception {
        var before = budgeted("passes", "failsInOneSeed").with("base=1").run().expectStatus(1);
        Build.of(home, SimulationSamples.class, "failsInOneSeed").with("prove=" + before.reportFile()).runEdited()
                .expect("failsInOneSeed", PASSED);
    }

    @ParameterizedTest
    @CsvSource({"staleLock, fault-pairs, faults", "staleLock, faults, faults", "lostPages, disk-states, faults",
        "countlessSchedules, schedules:1h, schedules"})
    void searchThatRunsOutOfTimeIsListedAsIncomplete(String test, String search, String check) throws Exception {
        var result = budgeted(test).with("enumerate=" + search, "parallel=1").runEdited().expect(test, PASSED);
        assertThat(result.check(test, check).text("status")).isEqualTo("out of time");
        assertThat(result.check(test, check).text("runs")).asInt().isPositive();
        assertThat(result.check(test, "seeds").text("runs")).asInt().isPositive();
        assertThat(result.lists(BuildResult.INCOMPLETE, test)).as(result.output()).isTrue();
    }

    @Test
    @Tag("slow")
    void dataRaceStillFails() throws Exception {
        assertThat(budgeted("dataRace").with("races=fail").run().expect("dataRace", FAILED).console())
                .contains("unguarded");
    }

    @Test
    @Tag("slow")
    void determinismIsStillChecked() throws Exception {
        var result = budgeted("passes").with("check=all").run().expect("passes", PASSED);
        assertThat(result.check("passes", "determinism").text("runs")).asInt().isPositive();
    }

    @ParameterizedTest
    @ValueSource(strings = {"alwaysAborts", "abortsAsCanceled"})
    void failedAssumptionStillAborts(String test) throws Exception {
        budgeted(test).run().expect(test, ABORTED);
    }

    @Test
    void onlyKnownFailuresStillAbort() throws Exception {
        budgeted("alwaysFails").acceptingFailures().run().expect("alwaysFails", ABORTED);
    }

    private Build budgeted(String... methods) {
        return Build.of(home, SimulationSamples.class, methods).with("budget=1ms", "seeds=100000000");
    }
}

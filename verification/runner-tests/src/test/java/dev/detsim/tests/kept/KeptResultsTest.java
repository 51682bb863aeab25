package dev.detsim.tests.kept;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.detsim.runner.trial.Build;
import dev.detsim.tests.kept.FixableBugs.Version;
import dev.detsim.tests.sharing.SharesJvms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/**
 * The reports, the baseline and the test order that earlier builds saved keep their meaning. Each directory is named after the build's commit.
 * Never edit these files. The reports have {@code /project} in place of the working directory, so the files that they name do not exist.
 */
@Tag("slow")
@SharesJvms
class KeptResultsTest {
    private static final Path FILES = Path.of("src/test/resources/kept");
    private static final Report SWEEP = new Report("sweep.json", "countsEveryVisit()", "a visit was not counted");
    private static final Report FAULT_SEARCH =
            new Report("fault-search.json", "startsAfterAKill(dev.detsim.Sim)", "the lock file is stale");
    private static final Map<String, String> BASELINE = Map.of("detsim.baseline", file("db64ceaf/baseline.txt"));

    /** A JSON report of a method of {@link FixableBugs}, and a part of the message with which it failed. */
    record Report(String name, String method, String failure) {
        /** The report was written in the root of a project, and applies only to the tests of that module. */
        TestExecutionSummary prove(Version version, Path directory) throws IOException {
            var text = Files.readString(FILES.resolve("db64ceaf/" + name))
                    .replace("\"module\": \".\"", "\"module\": \"" + Build.module(Path.of("").toAbsolutePath()) + "\"");
            return rerun(version, Map.of("detsim.prove", Files.writeString(directory.resolve(name), text).toString()));
        }

        TestExecutionSummary rerun(Version version, Map<String, String> options) {
            System.setProperty(FixableBugs.VERSION, version.name());
            return run(FixableBugs.class, method, options);
        }
    }

    static List<Report> reports() {
        return List.of(SWEEP, FAULT_SEARCH);
    }

    @AfterEach
    void clearVersion() {
        System.clearProperty(FixableBugs.VERSION);
    }

    @ParameterizedTest
    @MethodSource("reports")
    void proveRejectsTheUnfixedProgram(Report report, @TempDir Path directory) throws IOException {
        assertFails(report.prove(Version.UNFIXED, directory), report.failure());
    }

    @ParameterizedTest
    @MethodSource("reports")
    void proveAcceptsTheFixedProgram(Report report, @TempDir Path directory) throws IOException {
        assertPasses(report.prove(Version.FIXED, directory));
    }

    /** Otherwise, a verification that only ran seeds would reject the unfixed program too. */
    @Test
    void onlyTheFaultSearchTellsTheTwoStoresApart() {
        var search = Map.of("detsim.enumerate", "faults");

        assertPasses(FAULT_SEARCH.rerun(Version.UNFIXED, Map.of()));
        assertFails(FAULT_SEARCH.rerun(Version.UNFIXED, search), FAULT_SEARCH.failure());
        assertPasses(FAULT_SEARCH.rerun(Version.FIXED, search));
    }

    @Test
    void theBaselineExcusesItsFailure() {
        assertFails(SWEEP.rerun(Version.UNFIXED, Map.of()), SWEEP.failure());
        assertPasses(SWEEP.rerun(Version.UNFIXED, BASELINE));
    }

    @Test
    void theBaselineDoesNotExcuseAnotherFailure() {
        assertFails(SWEEP.rerun(Version.REGRESSED, BASELINE), "the page is blank");
    }

    @Test
    void aPlanOfFormat8RunsTheEarlierTestFirst() {
        assertPasses(run(SharedState.class, "startsEmpty()", Map.of("detsim.all", "true", "detsim.seed", "0")));
        assertFails(
                run(SharedState.class, "startsEmpty()",
                        Map.of("detsim.all", "true", "detsim.plan", file("4ccfcffb/test-order.txt"))),
                "an earlier test has left a user");
    }

    private static String file(String name) {
        return FILES.resolve(name).toString();
    }

    private static TestExecutionSummary run(Class<?> type, String method, Map<String, String> options) {
        var listener = new SummaryGeneratingListener();
        LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request()
                .selectors(selectMethod(type.getName() + "#" + method)).configurationParameters(options)
                .configurationParameters(Map.of("detsim.explain", "0", "detsim.races", "off")).build(), listener);
        return listener.getSummary();
    }

    private static void assertPasses(TestExecutionSummary summary) {
        assertThat(summary.getFailures()).map(TestExecutionSummary.Failure::getException).isEmpty();
        assertThat(summary.getTestsSucceededCount()).isOne();
    }

    private static void assertFails(TestExecutionSummary summary, String message) {
        assertThat(summary.getFailures()).map(TestExecutionSummary.Failure::getException).singleElement().asString()
                .contains(message);
    }
}

package dev.detsim.tests.kept;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.detsim.runner.common.exchange.Json;
import dev.detsim.runner.common.exchange.SummaryRow;
import dev.detsim.runner.common.exchange.SummaryRow.Section;
import dev.detsim.runner.jvm.Build;
import dev.detsim.runner.output.ReportFile;
import dev.detsim.runner.output.table.ClosingTable;
import dev.detsim.runner.output.table.RowsFile;
import dev.detsim.tests.kept.FixableBugs.Version;
import dev.detsim.tests.sharing.SharesJvms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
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
    private static final Report SWEEP =
            new Report("db64ceaf/sweep.json", FixableBugs.class, "countsEveryVisit()", "a visit was not counted");
    private static final Report FAULT_SEARCH =
            new Report("db64ceaf/fault-search.json", FixableBugs.class, "startsAfterAKill(dev.detsim.Sim)",
                    "the lock file is stale");
    private static final Report LEAK =
            new Report("71494fe7/error-handling.json", FixableLeak.class, "saves()", "a file or connection stays open");
    private static final Map<String, String> BASELINE = Map.of("detsim.baseline", file("db64ceaf/baseline.txt"));

    /** A JSON report of a method of a program, and a part of the message with which it failed. */
    record Report(String name, Class<?> type, String method, String failure) {
        /** A report applies only to the tests of its module, which was the root of a project for the older ones. */
        TestExecutionSummary prove(Version version, Path directory) throws IOException {
            var text = Files.readString(FILES.resolve(name))
                    .replace("\"module\": \".\"", "\"module\": \"" + Build.module(Path.of("").toAbsolutePath()) + "\"");
            return rerun(version,
                    Map.of("detsim.prove", Files.writeString(directory.resolve("report.json"), text).toString()));
        }

        TestExecutionSummary rerun(Version version, Map<String, String> options) {
            System.setProperty(FixableBugs.VERSION, version.name());
            return run(type, method, options);
        }
    }

    static List<Report> reports() {
        return List.of(SWEEP, FAULT_SEARCH, LEAK,
                new Report("71494fe7/sweep.json", SWEEP.type, SWEEP.method, SWEEP.failure),
                new Report("4a3d661d/sweep.json", SWEEP.type, SWEEP.method, SWEEP.failure),
                new Report("4a3d661d/fault-search.json", FAULT_SEARCH.type, FAULT_SEARCH.method, FAULT_SEARCH.failure));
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

    /** The first format has no identifier, the second no suffix, and the third one suffix for all causes. */
    @ParameterizedTest
    @ValueSource(strings = {"db64ceaf", "71494fe7", "4a3d661d"})
    void anEntryThatIsTooWideExcusesItsFailureAndGetsAReplacement(String build, @TempDir Path table)
            throws IOException {
        System.setProperty(SummaryRow.DIRECTORY, table.toString());
        try {
            assertPasses(SWEEP.rerun(Version.UNFIXED, Map.of("detsim.baseline", file(build + "/baseline.txt"))));
        } finally {
            System.clearProperty(SummaryRow.DIRECTORY);
        }
        var rows = new ClosingTable(RowsFile.load(table));
        assertThat(rows.in(Section.KNOWN)).singleElement().extracting(SummaryRow::text).asString().endsWith("outdated");
        assertThat(rows.in(Section.REPLACEMENT)).singleElement().extracting(SummaryRow::subject).asString()
                .endsWith("-preemption");
    }

    @Test
    void entriesWithIdentifiersExcuseTheirFailuresAndNoOther() {
        var search = Map.of("detsim.enumerate", "error-handling", "detsim.main", LeakyStore.class.getName());
        var known = new HashMap<>(Map.of("detsim.baseline", file("71494fe7/baseline.txt")));
        assertPasses(SWEEP.rerun(Version.UNFIXED, known));
        assertFails(SWEEP.rerun(Version.REGRESSED, known), "the page is blank");
        known.putAll(search);
        assertFails(LEAK.rerun(Version.UNFIXED, search), LEAK.failure());
        assertPasses(LEAK.rerun(Version.UNFIXED, known));
    }

    @ParameterizedTest
    @ValueSource(strings = {"format-1/report.json", "db64ceaf/sweep.json", "db64ceaf/fault-search.json",
        "71494fe7/sweep.json",
        "71494fe7/error-handling.json", "71494fe7/notices.json"})
    void theUpgradeOfAReportLosesNoFindingAndFollowsTheSchema(String name) throws IOException {
        String text = Files.readString(FILES.resolve(name));
        var stored = list(requireNonNull(Json.read(text)), "tests");
        var upgraded = ReportFile.read(text);
        assertThat(upgraded).isNotEmpty().zipSatisfy(stored, (test, old) -> {
            var findings = list(test, "findings");
            assertThat(findings).hasSize(
                    Stream.of("failures", "likelyBugs", "races").mapToInt(member -> list(old, member).size()).sum());
            assertThat(findings.stream().flatMap(finding -> list(finding, "failingRuns").stream()))
                    .isEqualTo(list(old, "failures"));
            assertThat(test).doesNotContainKeys("failures", "likelyBugs", "races");
        });
        var schema = Files
                .readString(Path.of("../../detsim-runner/src/main/resources/dev/detsim/runner/report-2.schema.json"));
        assertThat(SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12).getSchema(schema).validate(
                Json.write(Map.of("detsim", "", "version", 2, "failed", List.of(), "tests", upgraded)),
                InputFormat.JSON)).isEmpty();
    }

    private static List<Object> list(Object object, String member) {
        return ((Map<?, ?>) object).get(member) instanceof List<?> list ? List.copyOf(list) : List.of();
    }

    /** The report has the identifier that the leak had before overloads were told apart. */
    @Test
    void aNewEntryDoesNotExcuseTheFailureOfAnOlderReport(@TempDir Path directory) throws IOException {
        Path report = directory.resolve("new.json");
        var search = Map.of("detsim.enumerate", "error-handling", "detsim.main", LeakyStore.class.getName(),
                "detsim.report", report.toString());
        assertFails(LEAK.rerun(Version.UNFIXED, search), LEAK.failure());
        var finding = list(ReportFile.read(Files.readString(report)).getFirst(), "findings").getFirst();
        String id = list(list(finding, "failingRuns").getFirst(), "ids").getFirst().toString();
        var options = new HashMap<>(search);
        options.put("detsim.baseline", Files.writeString(directory.resolve("baseline.txt"),
                LeakyStore.class.getName() + " :: dev.detsim.ErrorHandlingError :: id " + id).toString());
        assertPasses(LEAK.rerun(Version.UNFIXED, options));
        options.put("detsim.prove", FILES.resolve(LEAK.name).toString());
        assertFails(LEAK.rerun(Version.UNFIXED, options), LEAK.failure());
    }

    @Test
    void theBaselineDoesNotExcuseAnotherFailure() {
        assertFails(SWEEP.rerun(Version.REGRESSED, BASELINE), "the page is blank");
    }

    /** The entry and its identifier depend on the full name of the error's class. */
    @Test
    void anEntryExcusesADataRace() {
        var options = new HashMap<>(Map.of("detsim.races", "fail"));
        assertFails(run(RunnerErrors.DataRace.class, "countsVisits()", options), "1 data race");
        options.put("detsim.baseline", file("4a3d661d/runner-errors.txt"));
        assertPasses(run(RunnerErrors.DataRace.class, "countsVisits()", options));
    }

    @Test
    void anEntryExcusesALeakedThread() {
        var options = new HashMap<>(Map.of("detsim.all", "true", "detsim.strict", "true", "detsim.seeds", "2"));
        assertFails(run(RunnerErrors.LeakedThread.class, "startsAPoller()", options), "left threads running");
        options.put("detsim.baseline", file("4a3d661d/runner-errors.txt"));
        assertPasses(run(RunnerErrors.LeakedThread.class, "startsAPoller()", options));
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
                .selectors(selectMethod(type.getName() + "#" + method))
                .configurationParameters(Map.of("detsim.explain", "0", "detsim.races", "off"))
                .configurationParameters(options).build(), listener);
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

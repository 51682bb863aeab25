package dev.detsim.tests.suite;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.runner.common.exchange.SummaryRow;
import dev.detsim.runner.output.ReportFile;
import dev.detsim.runner.output.table.ClosingTable;
import dev.detsim.runner.output.table.RowsFile;
import dev.detsim.tests.sharing.SharesJvms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;

/** Tests that fail for one cause share a row and a report. Tests that only look alike do not. */
@Tag("slow")
@SharesJvms
class CommonCauseTest {
    private static final String NAME = Causes.class.getName() + "$";
    private static final String SAME = "Same cause as " + NAME;

    @TempDir
    Path home;

    private record Outcome(String printed, List<String> reports) {
        List<String> referring() {
            return reports.stream().filter(report -> report.contains(SAME)).toList();
        }

        /** Returns the names of the tests that the closing table lists below a cause. */
        List<String> grouped() {
            return printed.lines().filter(line -> line.startsWith("    " + NAME))
                    .map(line -> line.strip().substring(NAME.length()).replaceFirst(" .*", "")).toList();
        }
    }

    /** Runs as under the Maven plugin, and adds the whole table to the output. */
    private Outcome run(Map<String, String> options, Class<?>... classes) throws IOException {
        Path rows = Files.createTempDirectory(home, "rows");
        System.setProperty(SummaryRow.DIRECTORY, rows.toString());
        var parameters = new HashMap<>(Map.of("detsim.races", "off", "detsim.all", "true", "detsim.seeds", "100"));
        parameters.putAll(options);
        var reports = new ArrayList<String>();
        String printed = Run.printed(() -> Run
                .of(parameters, Stream.of(classes).map(DiscoverySelectors::selectClass).toList()).failures()
                .forEach(each -> reports.add(each.toString())));
        return new Outcome(printed + String.join("\n", new ClosingTable(RowsFile.load(rows)).lines()), reports);
    }

    @AfterEach
    void leavePlugin() {
        System.clearProperty(SummaryRow.DIRECTORY);
    }

    @Test
    void oneRaceGetsOneReportButOneAssertionDoesNot() throws IOException {
        var run = run(Map.of(), Causes.Greeting.class, Causes.Helper.class);

        assertThat(run.printed)
                .contains("5 failed", "2 tests with one cause", "a race between Causes$Service.initialize")
                .doesNotContain("3 tests with one cause");
        assertThat(run.grouped()).containsExactly("Greeting.greets", "Helper.serviceIsReady");
        assertThat(run.printed.lines().filter(line -> line.contains("shrinking seed")))
                .as("one for the service and one for the cache").hasSize(2);
        assertThat(run.reports).hasSize(5);
        assertThat(run.referring()).singleElement().asString()
                .contains("expected: <true> but was: <false>", "reproduce: ", SAME + "Greeting.greets");

        var seed = Pattern.compile("-Ddetsim.seed=(\\d+)").matcher(run.referring().getFirst()).results().findFirst();
        var replay = run(Map.of("detsim.seeds", "1", "detsim.base", seed.orElseThrow().group(1)), Causes.Helper.class);
        assertThat(replay.referring()).isEmpty();
        assertThat(replay.reports).anyMatch(report -> report.contains("Helper.serviceIsReady("));
    }

    @Test
    void aRaceIsRecognizedWithoutTimeForShrinking() throws IOException {
        var run = run(Map.of("detsim.explain", "1ms"), Causes.Greeting.class, Causes.Helper.class);

        assertThat(run.grouped()).containsExactly("Greeting.greets", "Helper.serviceIsReady");
        assertThat(run.printed).containsPattern("needs a delay \\([\\d.]+ \\S+ at Causes\\$Service.initialize")
                .doesNotContain("at most");
    }

    @Test
    void oneExceptionIsAnalyzedOnceButOneFutureDoesNotHideAnother() throws IOException {
        var run = run(Map.of("detsim.seeds", "3"), Causes.OldLibrary.class, Causes.AlsoOldLibrary.class);

        assertThat(run.printed).containsOnlyOnce("replaying seed").contains("4 failed", "3 tests with one cause",
                "fails on a plain JVM too", "cause: java.lang.IllegalArgumentException: Unsupported class file");
        assertThat(run.grouped()).containsExactlyInAnyOrder("OldLibrary.direct", "OldLibrary.behindAFuture",
                "AlsoOldLibrary.reads");
        assertThat(run.reports).hasSize(4);
        assertThat(run.referring()).hasSize(2).allMatch(report -> report.lines().count() <= 6);
    }

    @Test
    void aBugIsNotExcusedByALimitWithTheSameException() throws IOException {
        var run = run(Map.of("detsim.seeds", "2"), Causes.Collected.class);

        assertThat(run.printed).containsPattern("Collected.garbage +it needs the garbage collector")
                .containsPattern("Collected.leak .* fails on a plain JVM too");
        assertThat(run.referring()).isEmpty();
    }

    @Test
    void eachTestKeepsItsMinimalPlanAndItsBaselineEntry(@TempDir Path directory) throws IOException {
        Path json = directory.resolve("report.json");
        Path corpus = Files.createDirectory(directory.resolve("corpus"));
        Path baseline = Files.createFile(directory.resolve("baseline.txt"));
        var run = run(Map.of("detsim.report", json.toString(), "detsim.corpus", corpus.toString(), "detsim.baseline",
                baseline.toString()), Causes.Greeting.class, Causes.Helper.class);

        assertThat(run.referring()).hasSize(1);
        assertThat(run.printed.lines()).filteredOn(line -> line.contains(" :: id ")).hasSize(5);
        assertThat(run.printed.lines()).filteredOn(line -> line.contains("saved the plan")).hasSize(5);
        var entry = ReportFile.read(Files.readString(json)).stream()
                .filter(test -> (NAME + "Helper.serviceIsReady").equals(test.get("test"))).findFirst().orElseThrow();
        assertThat(entry).containsEntry("verdict", "failed");
        assertThat(String.valueOf(entry.get("findings"))).contains("takes=", "-Ddetsim.seed=",
                SAME + "Greeting.greets");
    }
}

package dev.detsim.tests.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.TestExecutionResult.Status.ABORTED;
import static org.junit.platform.engine.TestExecutionResult.Status.FAILED;
import static org.junit.platform.engine.TestExecutionResult.Status.SUCCESSFUL;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.detsim.runner.common.exchange.SummaryRow;
import dev.detsim.runner.output.table.ClosingTable;
import dev.detsim.runner.output.table.RowsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Runs {@link OptionSamples} under the options that skip or excuse runs, and compares JUnit's results with the known truth. An earlier build
 * supplies the baseline and the corpus. The wide columns cover all pairs, and the narrow ones keep one option from hiding another.
 */
@Machine.Traces
@Tag("slow")
class ServerOptionsTest {
    @TempDir
    static Path earlier;

    @TempDir
    Path home;

    @BeforeAll
    static void runEarlierBuild() throws IOException {
        Machine.require("redis-server");
        Path table = Files.createDirectory(earlier.resolve("table"));
        Path baseline = Files.createFile(earlier.resolve("baseline.txt"));
        Path corpus = Files.createDirectory(earlier.resolve("corpus"));
        build(Map.of(SummaryRow.DIRECTORY, table.toString()), List.of("baseline=" + baseline, "corpus=" + corpus),
                "seeds=4");
        List<String> entries = new ClosingTable(RowsFile.load(table)).lines().stream()
                .filter(line -> line.contains(" :: id ")).map(String::strip).toList();
        assertThat(entries).hasSize(3);
        Files.write(baseline, entries.stream().filter(entry -> !entry.contains("lateSeed")).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"budget", "baseline", "corpus", "shards", "budget baseline corpus",
        "budget baseline corpus shards"})
    void aBrokenProgramFails(String column) throws IOException {
        Map<String, TestExecutionResult> results = runLaterBuild(column);

        assertThat(results).hasSize(6);
        assertResult(results, "correct", SUCCESSFUL, "");
        assertResult(results, "newBug", FAILED, "but was: <null>");
        assertResult(results, "newBugWithContainer", FAILED, "but was: <null>");
        assertResult(results, "errorMovesToStop", FAILED, "during a stop with the status [1]");
        assertResult(results, "knownBug", column.contains("baseline") ? ABORTED : FAILED, "");
        assertResult(results, "lateSeed", column.contains("corpus") ? FAILED : SUCCESSFUL, "");
    }

    private static void assertResult(Map<String, TestExecutionResult> results, String test,
            TestExecutionResult.Status status, String message) {
        assertThat(results.get(test)).as(test).returns(status, TestExecutionResult::getStatus).asString()
                .contains(message);
    }

    private Map<String, TestExecutionResult> runLaterBuild(String column) throws IOException {
        var options = new ArrayList<>(List.of("seeds=2"));
        for (String option : column.split(" ", -1)) {
            options.addAll(switch (option) {
                case "budget" -> List.of("budget=1ms");
                case "baseline" -> List.of("baseline=" + earlier.resolve("baseline.txt"));
                case "corpus" -> List.of("corpus=" + copyCorpus());
                case "shards" -> List.of("shards=2", "results=" + home.resolve("results"), "shard=merge");
                default -> throw new IllegalArgumentException(option);
            });
        }
        var edited = Map.of(OptionSamples.EDITED, "true");
        if (column.contains("shards")) {
            build(edited, options, "shard=0");
            build(edited, options, "shard=1");
        }
        return build(edited, options);
    }

    /** A build adds its new failures to the corpus. */
    private Path copyCorpus() throws IOException {
        try (var files = Files.walk(earlier.resolve("corpus"))) {
            for (Path file : files.toList()) {
                Files.copy(file, home.resolve(earlier.relativize(file)));
            }
        }
        return home.resolve("corpus");
    }

    /** Returns the result of each test method, and of each class that does not succeed. The last value of an option wins. */
    private static Map<String, TestExecutionResult> build(Map<String, String> properties, List<String> options,
            String... more) {
        var request = LauncherDiscoveryRequestBuilder.request().filters(EngineFilter.excludeEngines("jqwik"))
                .selectors(selectClass(OptionSamples.Simulations.class), selectClass(OptionSamples.Plain.class));
        Stream.of(List.of("all=true", "explain=0", "races=off", "date=2026-01-15"), options, List.of(more))
                .flatMap(List::stream).map(option -> option.split("=", 2))
                .forEach(option -> request.configurationParameter("detsim." + option[0], option[1]));
        var results = new TreeMap<String, TestExecutionResult>();
        var listener = new TestExecutionListener() {
            @Override
            public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                if (test.isTest() || result.getStatus() != SUCCESSFUL) {
                    results.put(test.getDisplayName().replaceFirst("\\(.*", ""), result);
                }
            }
        };
        Machine.withOptions(properties, () -> LauncherFactory.create().execute(request.build(), listener));
        return results;
    }
}

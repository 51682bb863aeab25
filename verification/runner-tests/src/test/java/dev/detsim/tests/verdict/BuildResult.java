package dev.detsim.tests.verdict;

import static dev.detsim.tests.verdict.Verdict.FAILED;
import static dev.detsim.tests.verdict.Verdict.NOT_SIMULATED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.runner.output.table.ClosingTable;
import dev.detsim.runner.output.table.RowsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The outputs of a build. The methods identify a test by the end of its name, such as {@code Shop.pays} or {@code pays}.
 *
 * @param console the output, including the exceptions that JUnit received
 * @param junit   the name and status of each test, and of each container that did not succeed
 */
record BuildResult(Path directory, int status, String console, List<String> junit, List<String> table, Json report) {
    static final String FAILURES = "Failures, the likeliest bugs first:";
    static final String KNOWN = "Known failures from the baseline:";
    static final String INCOMPLETE = "Incomplete checks:";
    static final String UNSIMULATED = "Not simulated:";

    static BuildResult read(Path directory, int status) throws IOException {
        return new BuildResult(directory, status, Files.readString(directory.resolve("console.txt")),
                Files.readAllLines(directory.resolve("junit.txt")),
                new ClosingTable(RowsFile.load(directory.resolve("table"))).lines(),
                Json.read(directory.resolve("report.json")));
    }

    Path reportFile() {
        return directory.resolve("report.json");
    }

    /** Returns the console output and the closing table. */
    String output() {
        return console + String.join("\n", table);
    }

    /** Returns the rows under a heading of the closing table. */
    List<String> section(String heading) {
        return table.stream().dropWhile(line -> !line.startsWith(heading)).skip(1)
                .takeWhile(line -> line.startsWith(" ")).collect(Collectors.joining("\n"))
                .replaceAll("\n {8}(?=\\S)", " ").lines().map(String::strip).toList();
    }

    /** Returns whether a section has a row for the test or for its whole class. */
    boolean lists(String heading, String test) {
        return section(heading).stream().map(row -> row.split(" ")[0]).anyMatch(name -> matches(name, test)
                || !heading.equals(FAILURES) && junitLines(test).anyMatch(line -> line.startsWith(name + ".")));
    }

    /** Returns the printed baseline entries, of which there must be at least one. */
    List<String> newEntries() {
        var entries = section("To accept the new failures");
        assertThat(entries).as("new baseline entries in:%n%s", output()).isNotEmpty();
        return entries;
    }

    List<Json> entries(String test) {
        return report.objects("tests").stream().filter(entry -> matches(entry.text("test"), test)).toList();
    }

    List<Json> failures(String test) {
        return entries(test).stream().flatMap(entry -> entry.failingRuns().stream()).toList();
    }

    /** Returns a check from the JSON report, or an empty object if it is not listed. */
    Json check(String test, String name) {
        return entries(test).stream().flatMap(entry -> entry.objects("checks").stream())
                .filter(check -> check.text("check").equals(name)).findFirst().orElse(new Json(Map.of()));
    }

    List<String> junitStatuses(String test) {
        return junitLines(test).map(line -> line.substring(line.lastIndexOf(' ') + 1)).toList();
    }

    /** Describes each way in which JUnit, the closing table or the JSON report differs from the truth. */
    List<String> disagreements(String test, Verdict truth) {
        // The report has one entry for a class that runs without simulation as a whole.
        var listed = truth != NOT_SIMULATED || !entries(test).isEmpty() ? entries(test).stream()
                : report.objects("tests").stream()
                        .filter(entry -> junitLines(test).anyMatch(line -> line.startsWith(entry.text("test") + ".")));
        var verdicts = listed
                .map(entry -> entry.text("verdict") + (entry.text("unfinished").isEmpty() ? "" : " (unfinished)"))
                .toList();
        boolean isListed = report.array("failed").stream().anyMatch(name -> matches(name.toString(), test));
        return Stream.of(difference("JUnit", junitStatuses(test), List.of(truth.junit)),
                difference("JSON", verdicts, List.of(truth.json)),
                difference("in JSON's failed", isListed, truth == FAILED),
                difference("in the table's failures", lists(FAILURES, test), truth == FAILED),
                difference("in the table's not simulated", truth != FAILED && lists(UNSIMULATED, test),
                        truth == NOT_SIMULATED))
                .flatMap(Optional::stream).toList();
    }

    /** Asserts that all outputs give this verdict to a test that decides the status of the build. */
    BuildResult expect(String test, Verdict truth) {
        assertThat(disagreements(test, truth)).as("%s must be %s:%n%s", test, truth, output()).isEmpty();
        return expectStatus(truth == FAILED ? 1 : 0);
    }

    BuildResult expectStatus(int expected) {
        assertThat(status).as("the status of:%n%s", output()).isEqualTo(expected);
        return this;
    }

    private Stream<String> junitLines(String test) {
        return junit.stream().filter(line -> matches(line.substring(0, line.lastIndexOf(' ')), test));
    }

    private static Optional<String> difference(String output, Object actual, Object expected) {
        return actual.equals(expected) ? Optional.empty() : Optional.of(output + ": " + actual);
    }

    private static boolean matches(String name, String test) {
        return ("." + name).endsWith("." + test);
    }
}

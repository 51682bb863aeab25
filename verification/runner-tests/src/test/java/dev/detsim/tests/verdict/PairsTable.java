package dev.detsim.tests.verdict;

import static dev.detsim.tests.verdict.Option.BASELINE;
import static dev.detsim.tests.verdict.Option.CONDITIONS;
import static dev.detsim.tests.verdict.Option.PROVE;
import static dev.detsim.tests.verdict.Option.SHARDS;
import static dev.detsim.tests.verdict.Verdict.FAILED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.runner.jvm.launch.ProofLedger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs columns of the table of {@link OptionPairsTest}, and collects the cells that disagree with the truth. */
final class PairsTable {
    private final Path home;
    private final List<String> disagreements = new ArrayList<>();
    private List<String> sharedOptions;
    private Map<String, String> environment = Map.of();
    private int cells;

    /** The cells of one build. */
    private record Group(Set<Option> column, Search.Suite suite, List<Cell> cells) {
    }

    /** Compiles the rows. */
    PairsTable(Path home) throws IOException {
        this.home = home;
        var classPath = Build.compile(home,
                Row.all().stream().map(Row::source).collect(Collectors.joining("", Row.APPLICATION, "")));
        // The passing and the failing tests stand for two executions of one Maven build, whose plugin would read the ledger.
        sharedOptions = Stream.concat(classPath.stream(), Stream.of("-D" + BuildMain.SHARES_JVMS + "=true",
                "-D" + ProofLedger.PROPERTY + "=" + home.resolve("ledger.txt"))).toList();
    }

    /** Finds the first bug of each failing test, with enough seeds for {@link Triggers#lateSeed}. */
    void runEarlierBuild() throws Exception {
        var suites = List.of(Search.Suite.values());
        var builds = new ArrayList<Build>();
        for (var suite : suites) {
            Path corpus = Files.createDirectories(home.resolve(suite.name(), "corpus"));
            builds.add(build(suite, Row.all().stream().filter(Row::hasBug)).withBaseline(List.of())
                    .with("corpus=" + corpus, "seeds=6"));
        }
        var results = Build.runInChildJvm(sharedOptions, builds);
        for (var suite : suites) {
            var result = results.get(suites.indexOf(suite));
            Files.write(home.resolve(suite.name(), "baseline.txt"), result.section("To accept the new failures"));
            Files.copy(result.reportFile(), home.resolve(suite.name(), "before.json"));
        }
    }

    /** Divides the cells of a column by their suite, and by whether they must fail. */
    private static Stream<Group> groups(Set<Option> column) {
        var all = Row.all().stream().filter(row -> row.search().suite.allows(column))
                .filter(row -> row.kind() != Row.Kind.REGRESSES || column.contains(BASELINE))
                .map(row -> new Cell(row, column)).toList();
        return Stream.of(Search.Suite.values())
                .flatMap(suite -> Stream.of(false, true).map(fails -> new Group(column, suite, all.stream()
                        .filter(cell -> cell.row().search().suite == suite && (cell.truth() == FAILED) == fails)
                        .toList())))
                .filter(group -> !group.cells().isEmpty());
    }

    /** Runs the shards of these columns in one JVM, and their builds in another, so that a merge has only the files of its shards. */
    void run(boolean hasFallback, List<Set<Option>> columns) throws Exception {
        var groups = columns.stream().flatMap(PairsTable::groups).toList();
        cells += groups.stream().mapToInt(group -> group.cells().size()).sum();
        var shards = new ArrayList<Build>();
        var builds = new ArrayList<Build>();
        for (var group : groups) {
            Path inputs = copyOf(home, home.resolve(group.suite().name()));
            var build = build(group.suite(), group.cells().stream().map(Cell::row))
                    .with(group.column().stream().flatMap(option -> option.settings(inputs)).toList());
            if (group.column().contains(SHARDS)) {
                shards.addAll(List.of(build.with("shard=0"), build.with("shard=1")));
            }
            builds.add(build);
        }
        Build.runInChildJvm(jvmOptions(hasFallback), environment, shards)
                .forEach(result -> checkStatus("a shard", result, 0));
        var results = Build.runInChildJvm(jvmOptions(hasFallback), environment, builds).iterator();
        for (var group : groups) {
            var result = results.next();
            group.cells().forEach(cell -> cell.disagreement(result).ifPresent(disagreements::add));
            boolean mustFail = group.cells().stream().anyMatch(cell -> cell.expected(result) == FAILED);
            checkStatus(group.column().toString(), result, mustFail ? 1 : 0);
            boolean isGated = !mustFail && group.column().contains(CONDITIONS) && !group.column().contains(PROVE);
            if (isGated != result.console().contains(": [sometimes a row runs] at ")) {
                disagreements.add("%s must list the conditions: %b (%s)".formatted(group.column(), isGated,
                        result.directory().getFileName()));
            }
        }
    }

    private void checkStatus(String label, BuildResult result, int expected) {
        if (result.status() != expected) {
            disagreements.add("%s must exit with %d; status: %d (%s)".formatted(label, expected, result.status(),
                    result.directory().getFileName()));
        }
    }

    private Build build(Search.Suite suite, Stream<Row> rows) {
        return Build.of(home, rows.filter(row -> row.search().suite == suite).map(Row::className).toList())
                .with(suite.settings());
    }

    List<String> jvmOptions(boolean hasFallback) {
        return Stream.concat(sharedOptions.stream(),
                Stream.of("-D" + Triggers.EDITED + "=true", "-Dverdict.fallback=" + hasFallback)).toList();
    }

    static Path copyOf(Path home, Path directory) throws IOException {
        Path copy = Files.createTempDirectory(home, "inputs");
        try (var files = Files.walk(directory)) {
            for (Path file : files.skip(1).toList()) {
                Files.copy(file, copy.resolve(directory.relativize(file)));
            }
        }
        return copy;
    }

    /** Makes later builds those of a plugin on a developer's machine, whose daemons use {@code home}. */
    void useDaemons() {
        sharedOptions = Stream.concat(sharedOptions.stream(), Stream.of(Build.RELAY)).toList();
        environment = Map.of("CI", "false", "XDG_RUNTIME_DIR", home.toString());
    }

    void assertAgreement() {
        assertThat(disagreements).withFailMessage("%d disagreements in %d cells; the outputs are in %s%n%s",
                disagreements.size(), cells, home, String.join("\n", disagreements)).isEmpty();
    }
}

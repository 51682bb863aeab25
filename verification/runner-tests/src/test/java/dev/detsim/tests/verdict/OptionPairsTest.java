package dev.detsim.tests.verdict;

import static dev.detsim.tests.verdict.Option.AMPLE_BUDGET;
import static dev.detsim.tests.verdict.Option.BASELINE;
import static dev.detsim.tests.verdict.Option.BUDGET;
import static dev.detsim.tests.verdict.Option.CORPUS;
import static dev.detsim.tests.verdict.Option.FALLBACK;
import static dev.detsim.tests.verdict.Option.FORKS;
import static dev.detsim.tests.verdict.Option.PER_METHOD;
import static dev.detsim.tests.verdict.Option.PROVE;
import static dev.detsim.tests.verdict.Option.SHARDS;
import static dev.detsim.tests.verdict.Verdict.FAILED;
import static dev.detsim.tests.verdict.Verdict.PASSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.verdict.JointSamples.Leak;
import dev.detsim.tests.verdict.JointSamples.OtherLeak;
import dev.detsim.tests.verdict.JointSamples.WithTool;
import dev.detsim.tests.verdict.JointSamples.WithoutResource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs every way to find a bug under every pair of options, and compares all outputs with the known truth.
 *
 * <p>An earlier build of the failing tests supplies the baseline, the corpus and the report for {@code detsim.prove}.
 * Each column then takes two JVMs: one for the tests that must fail, and one for the rest, which must exit with 0.
 * To extend the table, add a constant to {@link Search} or {@link Option}. A failure leaves all outputs on disk.
 */
@Tag("slow")
class OptionPairsTest {
    /** The wide columns cover the pairs. The narrow ones keep a budget or a saved plan from hiding a search. */
    private static final List<Set<Option>> COLUMNS = List.of(
            EnumSet.noneOf(Option.class),
            allExcept(AMPLE_BUDGET, SHARDS, PROVE),
            allExcept(AMPLE_BUDGET, PROVE),
            allExcept(AMPLE_BUDGET, SHARDS),
            EnumSet.of(BUDGET),
            EnumSet.of(AMPLE_BUDGET, BASELINE, FALLBACK),
            EnumSet.of(CORPUS, FORKS, PER_METHOD),
            EnumSet.of(SHARDS),
            EnumSet.of(PROVE));

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path home;

    private final List<String> disagreements = new ArrayList<>();
    private List<String> classPath = List.of();

    @Test
    void columnsCoverEveryAllowedPair() {
        for (var suite : Search.Suite.values()) {
            var options = allExcept(AMPLE_BUDGET);
            var pairs = options.stream().flatMap(one -> options.stream().map(other -> EnumSet.of(one, other)));
            assertThat(pairs.filter(suite::allows)).as("%s", suite).isNotEmpty()
                    .allMatch(pair -> COLUMNS.stream().filter(suite::allows)
                            .anyMatch(column -> column.containsAll(pair)));
        }
    }

    @ParameterizedTest
    @CsvSource({"true, true, false", "true, false, true", "false, true, true"})
    void omittedPairsAreErrors(boolean hasShards, boolean hasProve, boolean hasHunt) throws Exception {
        var build = Build.of(home, SimulationSamples.class, "passes")
                .with(hasShards ? SHARDS.settings(home).toList() : List.of())
                .with(hasProve ? PROVE.settings(home).toList() : List.of())
                .with(hasHunt ? Search.Suite.HUNT.settings() : List.of());
        assertThat(build.run().expectStatus(1).console()).contains("expected only one of them");
    }

    @Test
    void seedsAloneMissTheBugsOfTheOtherSearches() throws Exception {
        compileRows();
        var rows = Row.all().stream().filter(row -> row.hasBug() && !row.search().check.equals("seeds")).toList();
        var result =
                Build.of(home, rows.stream().map(Row::className).toList()).with("all=true", "seeds=3", "enumerate=off")
                        .runInChildJvm(jvmOptions(Set.of()));
        rows.forEach(row -> result.expect(row.test(), PASSED));
    }

    @Test
    void allOutputsAgreeWithTheTruth() throws Exception {
        compileRows();
        runEarlierBuild();
        int total = 0;
        for (var column : COLUMNS) {
            var cells = Row.all().stream().filter(row -> row.search().suite.allows(column))
                    .filter(row -> row.kind() != Row.Kind.REGRESSES || column.contains(BASELINE))
                    .map(row -> new Cell(row, column)).toList();
            for (var group : cells.stream().collect(Collectors.partitioningBy(cell -> cell.truth() == FAILED))
                    .values()) {
                run(column, group);
            }
            total += cells.size();
        }
        assertThat(disagreements).withFailMessage("%d disagreements in %d cells; the outputs are in %s%n%s",
                disagreements.size(), total, home, String.join("\n", disagreements)).isEmpty();
    }

    /** A build has only one joint run, so this row needs builds of its own. Its bug is a leak that no single class shows. */
    @Test
    void jointRunAgreesWithTheTruth() throws Exception {
        Path earlier = home.resolve("joint");
        var before = jointBuild(OtherLeak.class).withBaseline(List.of())
                .with("corpus=" + Files.createDirectories(earlier.resolve("corpus"))).run();
        Files.write(earlier.resolve("baseline.txt"), before.newEntries());
        Files.copy(before.reportFile(), earlier.resolve("before.json"));

        for (var column : COLUMNS) {
            boolean isExcused = column.contains(BASELINE) && !column.contains(PROVE);
            var result = runJointBuild(OtherLeak.class, column, earlier).expectStatus(isExcused ? 0 : 1);
            assertThat(result.section(isExcused ? BuildResult.KNOWN : BuildResult.FAILURES)).as("%s", column)
                    .anyMatch(row -> row.contains("[all classes]"));
            assertThat(result.report().array("failed")).as("%s", column).hasSize(isExcused ? 0 : 1);
            if (!column.contains(FORKS)) {
                assertThat(runJointBuild(WithoutResource.class, column, earlier).expectStatus(0).console())
                        .as("%s", column).contains("classes in one world");
            }
        }
    }

    private Build jointBuild(Class<?>... others) {
        return Build.of(home, Stream.concat(Stream.of(Leak.class), Stream.of(others)).map(Class::getName).toList())
                .with("all=true", "seeds=3");
    }

    private BuildResult runJointBuild(Class<?> second, Set<Option> column, Path earlier) throws Exception {
        Path inputs = copyOf(earlier);
        var build = (column.contains(FALLBACK) ? jointBuild(second, WithTool.class) : jointBuild(second))
                .with(column.stream().flatMap(option -> option.settings(inputs)).toList());
        if (column.contains(SHARDS)) {
            build.with("shard=0").run().expectStatus(0);
            build.with("shard=1").run().expectStatus(0);
        }
        return build.run();
    }

    private void compileRows() throws IOException {
        classPath = Build.compile(home,
                Row.all().stream().map(Row::source).collect(Collectors.joining("", Row.APPLICATION, "")));
    }

    /** Finds the first bug of each failing test, with enough seeds for {@link Triggers#lateSeed}. */
    private void runEarlierBuild() throws Exception {
        var suites = List.of(Search.Suite.values());
        var builds = new ArrayList<Build>();
        for (var suite : suites) {
            Path corpus = Files.createDirectories(home.resolve(suite.name(), "corpus"));
            builds.add(build(suite, Row.all().stream().filter(Row::hasBug)).withBaseline(List.of())
                    .with("corpus=" + corpus, "seeds=6"));
        }
        var results = Build.runInChildJvm(classPath, builds);
        for (var suite : suites) {
            var result = results.get(suites.indexOf(suite));
            Files.write(home.resolve(suite.name(), "baseline.txt"), result.section("To accept the new failures"));
            Files.copy(result.reportFile(), home.resolve(suite.name(), "before.json"));
        }
    }

    private void run(Set<Option> column, List<Cell> cells) throws Exception {
        var suites = cells.stream().map(cell -> cell.row().search().suite).distinct().toList();
        var builds = new ArrayList<Build>();
        for (var suite : suites) {
            Path inputs = copyOf(home.resolve(suite.name()));
            builds.add(build(suite, cells.stream().map(Cell::row))
                    .with(column.stream().flatMap(option -> option.settings(inputs)).toList()));
        }
        if (column.contains(SHARDS)) {
            var shards =
                    builds.stream().flatMap(build -> Stream.of(build.with("shard=0"), build.with("shard=1"))).toList();
            checkStatus(column + " before the merge", Build.runInChildJvm(jvmOptions(column), shards), 0);
        }
        var results = Build.runInChildJvm(jvmOptions(column), builds);
        boolean mustFail = false;
        for (var cell : cells) {
            var result = results.get(suites.indexOf(cell.row().search().suite));
            cell.disagreement(result).ifPresent(disagreements::add);
            mustFail |= cell.expected(result) == FAILED;
        }
        checkStatus(column.toString(), results, mustFail ? 1 : 0);
    }

    private void checkStatus(String label, List<BuildResult> results, int expected) {
        if (results.getFirst().status() != expected) {
            disagreements
                    .add("%s must exit with %d; status: %d %s".formatted(label, expected, results.getFirst().status(),
                            results.stream().map(result -> result.directory().getFileName()).toList()));
        }
    }

    private Build build(Search.Suite suite, Stream<Row> rows) {
        return Build.of(home, rows.filter(row -> row.search().suite == suite).map(Row::className).toList())
                .with(suite.settings());
    }

    private List<String> jvmOptions(Set<Option> column) {
        return Stream
                .concat(classPath.stream(),
                        Stream.of("-D" + Triggers.EDITED + "=true", "-Dverdict.fallback=" + column.contains(FALLBACK)))
                .toList();
    }

    private Path copyOf(Path directory) throws IOException {
        Path copy = Files.createTempDirectory(home, "inputs");
        try (var files = Files.walk(directory)) {
            for (Path file : files.skip(1).toList()) {
                Files.copy(file, copy.resolve(directory.relativize(file)));
            }
        }
        return copy;
    }

    private static Set<Option> allExcept(Option first, Option... rest) {
        return EnumSet.complementOf(EnumSet.of(first, rest));
    }
}

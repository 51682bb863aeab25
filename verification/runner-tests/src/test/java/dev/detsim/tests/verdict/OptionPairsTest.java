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

import dev.detsim.runner.launch.ProofLedger;
import dev.detsim.tests.sharing.SharesJvms;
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
 * Each column then has builds of the tests that must fail, and builds of the rest, which must exit with 0.
 * To extend the table, add a constant to {@link Search} or {@link Option}. A failure leaves all outputs on disk.
 */
@Tag("slow")
@SharesJvms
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
    private List<String> sharedOptions = List.of();

    /** The cells of one build. */
    private record Group(Set<Option> column, Search.Suite suite, List<Cell> cells) {
    }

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
                        .runInChildJvm(jvmOptions(false));
        rows.forEach(row -> result.expect(row.test(), PASSED));
    }

    @Test
    void allOutputsAgreeWithTheTruth() throws Exception {
        compileRows();
        runEarlierBuild();
        int total = 0;
        for (boolean hasFallback : List.of(false, true)) {
            var groups = COLUMNS.stream().filter(column -> column.contains(FALLBACK) == hasFallback)
                    .flatMap(OptionPairsTest::groups).toList();
            run(hasFallback, groups);
            total += groups.stream().mapToInt(group -> group.cells().size()).sum();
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
        var classPath = Build.compile(home,
                Row.all().stream().map(Row::source).collect(Collectors.joining("", Row.APPLICATION, "")));
        // The passing and the failing tests stand for two executions of one Maven build, whose plugin would read the ledger.
        sharedOptions = Stream.concat(classPath.stream(), Stream.of("-D" + BuildMain.SHARES_JVMS + "=true",
                "-D" + ProofLedger.PROPERTY + "=" + home.resolve("ledger.txt"))).toList();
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
        var results = Build.runInChildJvm(sharedOptions, builds);
        for (var suite : suites) {
            var result = results.get(suites.indexOf(suite));
            Files.write(home.resolve(suite.name(), "baseline.txt"), result.section("To accept the new failures"));
            Files.copy(result.reportFile(), home.resolve(suite.name(), "before.json"));
        }
    }

    /** Divides the cells of a column by their suite, and by whether they must fail. */
    private static Stream<Group> groups(Set<Option> column) {
        var cells = Row.all().stream().filter(row -> row.search().suite.allows(column))
                .filter(row -> row.kind() != Row.Kind.REGRESSES || column.contains(BASELINE))
                .map(row -> new Cell(row, column)).toList();
        return Stream.of(Search.Suite.values())
                .flatMap(suite -> Stream.of(false, true).map(fails -> new Group(column, suite, cells.stream()
                        .filter(cell -> cell.row().search().suite == suite && (cell.truth() == FAILED) == fails)
                        .toList())))
                .filter(group -> !group.cells().isEmpty());
    }

    /** Runs the shards of these groups in one JVM, and their builds in another, so that a merge has only the files of its shards. */
    private void run(boolean hasFallback, List<Group> groups) throws Exception {
        var shards = new ArrayList<Build>();
        var builds = new ArrayList<Build>();
        for (var group : groups) {
            Path inputs = copyOf(home.resolve(group.suite().name()));
            var build = build(group.suite(), group.cells().stream().map(Cell::row))
                    .with(group.column().stream().flatMap(option -> option.settings(inputs)).toList());
            if (group.column().contains(SHARDS)) {
                shards.addAll(List.of(build.with("shard=0"), build.with("shard=1")));
            }
            builds.add(build);
        }
        Build.runInChildJvm(jvmOptions(hasFallback), shards).forEach(result -> checkStatus("a shard", result, 0));
        var results = Build.runInChildJvm(jvmOptions(hasFallback), builds).iterator();
        for (var group : groups) {
            var result = results.next();
            group.cells().forEach(cell -> cell.disagreement(result).ifPresent(disagreements::add));
            boolean mustFail = group.cells().stream().anyMatch(cell -> cell.expected(result) == FAILED);
            checkStatus(group.column().toString(), result, mustFail ? 1 : 0);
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

    private List<String> jvmOptions(boolean hasFallback) {
        return Stream.concat(sharedOptions.stream(),
                Stream.of("-D" + Triggers.EDITED + "=true", "-Dverdict.fallback=" + hasFallback)).toList();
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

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
import static dev.detsim.tests.verdict.Verdict.PASSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.sharing.SharesJvms;
import dev.detsim.tests.verdict.JointSamples.Leak;
import dev.detsim.tests.verdict.JointSamples.OtherLeak;
import dev.detsim.tests.verdict.JointSamples.WithTool;
import dev.detsim.tests.verdict.JointSamples.WithoutResource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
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
        var table = new PairsTable(home);
        var rows = Row.all().stream().filter(row -> row.hasBug() && !row.search().check.equals("seeds")).toList();
        var result =
                Build.of(home, rows.stream().map(Row::className).toList()).with("all=true", "seeds=3", "enumerate=off")
                        .runInChildJvm(table.jvmOptions(false));
        rows.forEach(row -> result.expect(row.test(), PASSED));
    }

    @Test
    void allOutputsAgreeWithTheTruth() throws Exception {
        var table = new PairsTable(home);
        table.runEarlierBuild();
        for (boolean hasFallback : List.of(false, true)) {
            table.run(hasFallback,
                    COLUMNS.stream().filter(column -> column.contains(FALLBACK) == hasFallback).toList());
        }
        table.assertAgreement();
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
        Path inputs = PairsTable.copyOf(home, earlier);
        var build = (column.contains(FALLBACK) ? jointBuild(second, WithTool.class) : jointBuild(second))
                .with(column.stream().flatMap(option -> option.settings(inputs)).toList());
        var builds = column.contains(SHARDS) ? List.of(build.with("shard=0"), build.with("shard=1"), build)
                : List.of(build);
        var results = new ArrayList<BuildResult>();
        if (column.contains(Option.CONDITIONS)) {
            // The gate covers all classes that a JVM has loaded, and this one has those of other tests.
            results.addAll(Build.runInChildJvm(List.of(), builds));
        } else {
            for (var each : builds) {
                results.add(each.run());
            }
        }
        results.subList(0, results.size() - 1).forEach(shard -> shard.expectStatus(0));
        return results.getLast();
    }

    private static Set<Option> allExcept(Option first, Option... rest) {
        return EnumSet.complementOf(EnumSet.of(first, rest));
    }
}

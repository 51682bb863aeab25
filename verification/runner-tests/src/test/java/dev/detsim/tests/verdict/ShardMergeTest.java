package dev.detsim.tests.verdict;

import static dev.detsim.tests.verdict.Verdict.FAILED;
import static dev.detsim.tests.verdict.Verdict.PASSED;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The merge refuses shards that ran other code or had another baseline. */
class ShardMergeTest {
    @TempDir
    Path home;

    private static final String STORE = """
            class Store {
                @Simulation(seeds = 1, enumerate = "faults")
                void recovers(Sim sim) throws Exception {
                    assertNotEquals(%d, Triggers.staleLock(sim));
                }
            }
            """;

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"failsInOneSeed, true", "failsInOneSeed, false", "staleLock, true", "staleLock, false"})
    void baselineOnOneSideOnlyIsAnError(String test, boolean shardsHaveIt) throws Exception {
        var without = simulation(test).with("enumerate=faults");
        var with = without.acceptingFailures();
        var result = shardsHaveIt ? merge(with, without) : merge(without, with);
        assertThat(result.expectStatus(1).console()).contains("detsim.baseline").doesNotContain("reproduce:");
    }

    @Test
    void baselineWithOtherEntriesIsAnError() throws Exception {
        var build = simulation("failsInOneSeed");
        assertThat(merge(build.acceptingFailures(), build.withBaseline(List.of())).expectStatus(1).console())
                .contains("detsim.baseline");
    }

    @Test
    void sameBaselineAtAnotherPathIsAccepted() throws Exception {
        var build = simulation("failsInOneSeed");
        merge(build.acceptingFailures(), build.acceptingFailures()).expect("failsInOneSeed", PASSED);
    }

    /** Both versions pass every case, so only a refusal can fail a build. The older shard has cases but no seed. */
    @Test
    @Tag("slow")
    void searchResultsOfOlderCodeAreRefused() throws Exception {
        var build = Build.of(home, List.of("sample.Store"));
        shard(build, "0").runInChildJvm(Build.compile(home, STORE.formatted(3))).expectStatus(0);
        var merged = Build.runInChildJvm(Build.compile(home, STORE.formatted(4)),
                List.of(shard(build, "1"), shard(build, "merge"))).getLast();
        assertThat(merged.expect("recovers", FAILED).console()).doesNotContain("all pass");
    }

    private BuildResult merge(Build shards, Build merge) throws Exception {
        shard(shards, "0").run().expectStatus(0);
        shard(shards, "1").run().expectStatus(0);
        return shard(merge, "merge").run();
    }

    private Build shard(Build build, String shard) {
        return build.with("shards=2", "results=" + home.resolve("results"), "shard=" + shard);
    }

    private Build simulation(String method) {
        return Build.of(home, SimulationSamples.class, method);
    }
}

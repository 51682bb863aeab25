package dev.detsim.tests.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With {@code detsim.conditions=fail}, the tests of a run must meet the conditions of the main code together. */
@Tag("slow")
class ConditionGateTest {
    private static final String SOURCE = """
            class Store {
                static void put(long size) {
                    dev.detsim.api.Detsim.sometimes(size % 4 == 3, "a full batch");
                    if (size < 0) dev.detsim.api.Detsim.reachable("a removal");
                }
            }
            class Puts {
                @Simulation(seeds = 8) void test(Sim sim) { Store.put(sim.seed()); }
            }
            class Removes {
                @Test void test() { Store.put(-1); }
            }
            """;
    private static final String UNMET = "no test has met [reachable a removal] at Samples.java:10. With";
    private static final String BATCHES = "\n  2 seeds: [sometimes a full batch] at Samples.java:9\n";

    @TempDir
    Path home;

    private Build gated(String... classes) {
        return Build.of(home, Stream.of(classes).map("sample."::concat).toList()).with("conditions=fail");
    }

    @Test
    void anUnmetConditionFailsOnlyAGatedSweep() throws Exception {
        var results = Build.runInChildJvm(Build.compile(home, SOURCE),
                List.of(gated("Puts").with("conditions=warn"), gated("Puts"), gated("Puts").with("seed=0"),
                        gated("Puts", "Removes").with("all=true"), gated("Puts").with("conditions=error")));

        assertThat(results.get(0).expectStatus(0).console())
                .contains("\n  conditions met: [sometimes a full batch] in 2 seeds\n").doesNotContain(BATCHES);
        assertThat(results.get(1).expectStatus(1).console()).contains(UNMET, BATCHES);
        assertThat(results.get(2).expectStatus(0).console()).contains("detsim.conditions has checked nothing");
        assertThat(results.get(3).expectStatus(0).console()).contains(BATCHES)
                .containsPattern("\n  [1-9]\\d* seeds?: \\[reachable a removal]");
        assertThat(results.get(4).expectStatus(1).console()).contains("[error]", "warn or fail");
    }

    @Test
    void mainCodeCountsEvenIfNoTestLoadsIt() throws Exception {
        var classPath = Build.compile(home, SOURCE + """
                class Repair { void run() { dev.detsim.api.Detsim.reachable("a repair"); } }
                class Excluded { @Test void test() { dev.detsim.api.Detsim.reachable("another suite"); } }
                """);
        Path tests = Files.createDirectories(home.resolve("test-classes/sample"));
        for (String name : List.of("Puts.class", "Removes.class", "Excluded.class")) {
            Files.move(home.resolve("classes/sample").resolve(name), tests.resolve(name));
        }

        var result = gated("Puts", "Removes").with("all=true")
                .runInChildJvm(List.of("-cp", tests.getParent() + File.pathSeparator + classPath.getLast()));

        assertThat(result.expectStatus(1).console())
                .contains("no test has met [reachable a repair] at Samples.java:19. With", BATCHES)
                .doesNotContain("another suite");
    }

    @Test
    void theSeedsOfOtherJvmsCount() throws Exception {
        var classPath = Build.compile(home, SOURCE);
        var sharded = gated("Puts").with("shards=2", "results=" + home.resolve("results"));
        Build.runInChildJvm(classPath, List.of(sharded.with("shard=0"), sharded.with("shard=1")))
                .forEach(shard -> shard.expectStatus(0));

        for (var build : List.of(sharded.with("shard=merge"), gated("Puts").with("forks=1"))) {
            assertThat(build.runInChildJvm(classPath).expectStatus(1).console()).contains(UNMET, BATCHES);
        }
    }
}

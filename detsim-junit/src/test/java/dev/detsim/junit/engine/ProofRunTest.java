package dev.detsim.junit.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code detsim.prove}: a change is judged by the seeds that failed before it, and by new ones. */
class ProofRunTest {
    private static volatile LongPredicate broken = _ -> false;

    @TempDir
    private Path directory;

    /** No test by its name. */
    static class Changed {
        @Simulation(seeds = 20)
        void works(Sim sim) {
            assertThat(broken.test(sim.seed())).isFalse();
        }
    }

    /** Two of twenty seeds fail. */
    @BeforeEach
    void reportWhatFails() {
        run(seed -> seed % 10 == 7, "detsim.report", "detsim.failures", "20");
    }

    private Bench run(LongPredicate now, String file, String... knobs) {
        broken = now;
        var bench = new Bench();
        bench.parameters.put(file, directory.resolve("report.json").toString());
        for (int i = 0; i < knobs.length; i += 2) {
            bench.parameters.put(knobs[i], knobs[i + 1]);
        }
        bench.run(selectClass(Changed.class));
        return bench;
    }

    @Test
    void whatIsMendedPassesUnderOldSeedsAndEnoughNewOnes() {
        var proof = run(_ -> false, "detsim.prove");
        assertThat(proof.seeds()).startsWith(7L, 17L).hasSize(31)
                .containsAll(LongStream.range(20, 49).boxed().toList());
        assertThat(proof.err()).contains(
                """
                        detsim: ProofRunTest$Changed.works: 2 of 20 seeds failed before the fix. Those seeds now pass, \
                        and none of 29 new seeds failed. The remaining failure rate is at most 9.9% (95% confidence).
                        """);
    }

    @Test
    void whatIsNotMendedFailsUnderAllOldSeedsFirst() {
        var proof = run(seed -> seed % 10 == 7, "detsim.prove");
        assertThat(proof.seeds()).containsOnly(7L, 17L);
        assertThat(proof.err())
                .contains("works: the fix is not verified: 2 of the 2 seeds that failed before still fail: 7, 17\n");
    }

    /** As after a change that only gives the old seeds another course. */
    @Test
    void whatHasOnlyMovedFailsUnderNewOnes() {
        var proof = run(seed -> seed % 10 == 8, "detsim.prove");
        assertThat(proof.err()).contains(
                "2 of 20 seeds failed before the fix. Those seeds now pass, but 1 of 9 new seeds failed (28)\n");
        assertThat(run(seed -> seed % 10 == 8, "detsim.prove", "detsim.failures", "99").err()).contains(
                "but 3 of 29 new seeds failed (28, 38, 48). The remaining failure rate is at most 25% (95% confidence).\n  This may be luck: ");
    }

    @Test
    void tooFewSeedsAreNoProof() {
        assertThat(run(_ -> false, "detsim.prove", "detsim.seeds", "10").err())
                .contains(
                        "none of 10 new seeds failed. The remaining failure rate is at most 26% (95% confidence).\n  This may be luck: "
                                + "the unfixed code would do at least as well in 35% of such sweeps."
                                + " For a reliable result, use -Ddetsim.seeds=29\n");
    }

    @Test
    void whatIsNoReportIsNamed() throws IOException {
        Files.writeString(directory.resolve("report.json"), "<html>");
        broken = _ -> false;
        var bench = new Bench();
        bench.parameters.put("detsim.prove", directory.resolve("report.json").toString());
        assertThat(bench.run(selectClass(Changed.class)).testEvents().failed().list()).singleElement().asString()
                .contains(
                        "expected a report written by detsim.report, but the file is invalid (expected valid JSON at line 1");
    }
}

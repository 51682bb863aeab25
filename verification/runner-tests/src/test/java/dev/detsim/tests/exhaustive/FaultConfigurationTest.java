package dev.detsim.tests.exhaustive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Sim;
import dev.detsim.Simulator;
import dev.detsim.junit.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A configuration that allows no fault is the same error in a search and in its replay. */
class FaultConfigurationTest {
    private static final Faults KILLS = Faults.swarm().only(FaultKind.KILL);

    static class Programs {
        @Simulation(seeds = 1, enumerate = "faults")
        void quorumOfAll(Sim sim) {
            sim.faults(KILLS.quorum(2), sim.nodes("store", 2));
        }

        @Simulation(seeds = 1, enumerate = "faults")
        void quorumTooLarge(Sim sim) {
            sim.faults(KILLS.quorum(3), sim.nodes("store", 2));
        }

        @Simulation(seeds = 1, enumerate = "faults")
        void noTargets(Sim sim) {
            sim.faults(KILLS, List.of());
        }
    }

    @ParameterizedTest
    @CsvSource({"quorumOfAll, not under a quorum of [2]", "quorumTooLarge, quorum is [3] for [2] nodes",
        "noTargets, targets [0] nodes"})
    void theSearchAndItsPlanReportTheConfigurationError(String program, String error) {
        var search = Outcome.of(Programs.class, program);

        assertThat(search.failed()).contains(error).doesNotContain("nondeterminism", "diverged");
        assertThat(Outcome.of(Programs.class, program, "plan", search.plan()).failed()).contains(error);
    }

    @Test
    void aListedFaultOverridesTheQuorum(@TempDir Path directory) throws IOException {
        Path plan = Files.writeString(directory.resolve("plan.txt"), "faults listed\nfault kill store1 at 1s for 1s\n");

        assertThat(Simulator.plan(plan).run(sim -> {
            new Programs().quorumOfAll(sim);
            Thread.sleep(3_000);
        }).counters()).containsEntry("drawn.kill", 1L);
    }
}

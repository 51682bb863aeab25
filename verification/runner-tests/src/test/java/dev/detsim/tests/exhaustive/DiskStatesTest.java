package dev.detsim.tests.exhaustive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.DiskProfile;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.core.plan.PlanText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every disk state is tried, and each only once. */
class DiskStatesTest {
    private static List<String> states(DiskProfile profile, int pages) {
        var states = new ConcurrentLinkedQueue<String>();
        int runs = Simulator.seed(0).runEachLoss(sim -> states.add(StoragePrograms.overwritten(sim, profile, pages)));
        assertThat(states).hasSize(runs).doesNotHaveDuplicates();
        return List.copyOf(states);
    }

    @Test
    void fourPagesHaveSixteenSubsets() {
        assertThat(states(DiskProfile.BTRFS, 4)).hasSize(16).allMatch(state -> state.matches("(o{8}|n{8}){4}"));
    }

    @Tag("slow")
    @Test
    void theAdversaryAddsTornPagesToAllSubsets() {
        var states = states(DiskProfile.ADVERSARY, 3);
        assertThat(states).filteredOn(state -> state.matches("(o{8}|n{8}){3}")).hasSize(8);
        assertThat(states).contains("nnooonnn" + "n".repeat(8) + "o".repeat(8),
                "nnnnnnoo" + "o".repeat(8) + "oonnnnnn");
    }

    @Tag("slow")
    @Test
    void seedsReachEverySubset() {
        var states = new ConcurrentSkipListSet<String>();
        for (int seed = 0; seed < 1000; seed++) {
            Simulator.seed(seed).run(sim -> states.add(StoragePrograms.overwritten(sim, DiskProfile.BTRFS, 4)));
        }
        assertThat(states).hasSize(16);
    }

    @Test
    void aFifthOfTheSeedsTearAPage() {
        var states = new ConcurrentLinkedQueue<String>();
        for (int seed = 0; seed < 200; seed++) {
            Simulator.seed(seed).run(sim -> states.add(StoragePrograms.overwritten(sim, DiskProfile.ADVERSARY, 1)));
        }
        assertThat(states).filteredOn(state -> !state.matches("o+|n+")).hasSizeBetween(40, 120);
    }

    @Test
    void aPlanNamesTheFailingState(@TempDir Path directory) throws IOException {
        var plan = directory.resolve("plan.txt");
        SimBody body = sim -> new StoragePrograms().failsIfPagesAlternate(sim);
        assertThatThrownBy(() -> Simulator.seed(0).planTo(plan).runEachLoss(body))
                .hasMessageContaining(", disk state ");
        assertThat(plan).content().contains("\noption diskstates ");
        assertThat(Simulator.plan(plan).result(body).hash())
                .isEqualTo(PlanText.hash(Files.readString(plan)).orElseThrow());
    }

    @Test
    void theAnnotationDoesTheSame() {
        assertThat(Outcome.of(StoragePrograms.class, "survivesAnyPages").passed())
                .contains("every disk state, 16 runs: all pass");
        var found = Outcome.of(StoragePrograms.class, "failsIfPagesAlternate");
        assertThat(found.failed()).contains("16 runs: 1 failed");
        assertThat(Outcome.of(StoragePrograms.class, "failsIfPagesAlternate", "plan", found.plan()).failed())
                .contains("o+n+o+n+");
    }
}

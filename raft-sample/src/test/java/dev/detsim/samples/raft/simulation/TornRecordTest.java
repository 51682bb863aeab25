package dev.detsim.samples.raft.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Simulator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The sample's own simulation tests its checksum: power failures leave records that have their length, but not all of their bytes. */
@Tag("slow")
class TornRecordTest {
    @Test
    void aSweepMeetsATornRecord() {
        // About one seed in 30 does.
        var runs = LongStream.range(0, 500)
                .mapToObj(seed -> Simulator.seed(seed).run(sim -> new RaftSimulationTest().keepsPromises(sim)));
        assertThat(runs.anyMatch(run -> run.counters().getOrDefault("reachable recovery drops a torn record", 0L) > 0))
                .isTrue();
    }
}

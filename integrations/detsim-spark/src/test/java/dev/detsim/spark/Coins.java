package dev.detsim.spark;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.util.concurrent.ThreadLocalRandom;

/** Fails under one of a hundred seeds, and not under the first. */
class Coins {
    @Simulation(seeds = 240)
    void sevenHeadsAreRare(Sim sim) {
        int heads = Integer.bitCount(ThreadLocalRandom.current().nextInt(1 << 7));
        sim.count("heads", heads);
        assertThat(heads).isLessThan(7);
    }
}

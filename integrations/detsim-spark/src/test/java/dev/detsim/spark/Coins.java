package dev.detsim.spark;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.runner.SeedSweep;
import java.util.concurrent.ThreadLocalRandom;

/** Fails under one of a hundred seeds, and not under the first. */
class Coins {
    public static void main(String[] arguments) {
        SeedSweep.seeds(240).run(sim -> {
            int heads = Integer.bitCount(ThreadLocalRandom.current().nextInt(1 << 7));
            sim.count("heads", heads);
            assertThat(heads).isLessThan(7);
        });
    }
}

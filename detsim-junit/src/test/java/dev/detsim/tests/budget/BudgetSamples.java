package dev.detsim.tests.budget;

import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;

/** Simulations whose runs differ in various ways. */
public final class BudgetSamples {
    @Simulation
    void alike(Sim sim) {
    }

    @Simulation
    void draws(Sim sim) {
        var _ = new Random().nextInt();
    }

    @Simulation
    void interleaves(Sim sim) throws InterruptedException {
        var counter = new AtomicInteger();
        Runnable work = () -> {
            for (int i = 0; i < 20; i++) {
                counter.incrementAndGet();
            }
        };
        var other = Thread.ofPlatform().start(work);
        work.run();
        other.join();
    }

    /** Its weight rises after the first seeds, and drops after 100. */
    @Simulation
    void firstInterleavesThenRepeats(Sim sim) throws InterruptedException {
        if (sim.seed() == 2) {
            interleaves(sim);
        }
    }

    /** Its first seeds have one thread, and its bug lies beyond the share of such a test. */
    @Simulation
    void failsLate(Sim sim) throws InterruptedException {
        if (sim.seed() >= 2) {
            interleaves(sim);
        }
        if (sim.seed() == 200) {
            throw new AssertionError("the rare bug");
        }
    }
}

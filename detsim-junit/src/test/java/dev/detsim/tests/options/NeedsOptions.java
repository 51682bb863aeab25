package dev.detsim.tests.options;

import dev.detsim.Sim;
import dev.detsim.junit.Simulation;

/** Simulations that fail only under an option that is not the default. */
public final class NeedsOptions {
    private boolean isReady;
    private int value;

    /** Fails only if reads may be stale. */
    @Simulation(seeds = 200, races = "off")
    void publishes(Sim sim) throws InterruptedException {
        Thread writer = Thread.ofPlatform().start(() -> {
            value = 1;
            isReady = true;
        });
        Thread.sleep(50);
        if (isReady && value == 0) {
            throw new AssertionError("stale value");
        }
        writer.join();
    }

    /** Fails only if {@link Counter} is in {@code detsim.share}, and assertions are off. */
    @Simulation(seeds = 1, races = "off")
    void countsInEachNode(Sim sim) throws Exception {
        sim.node("other").main(() -> Thread.sleep(1_000)).start().call(Counter::next);
        if (Counter.next() > 1 && !NeedsOptions.class.desiredAssertionStatus()) {
            throw new AssertionError("shared counter");
        }
    }
}

package dev.detsim.tests.kept;

import static dev.detsim.tests.kept.Workers.check;

import dev.detsim.junit.Simulation;
import java.util.concurrent.atomic.AtomicInteger;

/** A race condition late in a run of tens of thousands of steps. Saved plans depend on this code; see {@link Workers}. */
final class SoakRaces {
    private static final int ROUNDS = 6;
    private final AtomicInteger pending = new AtomicInteger();
    private final AtomicInteger flushed = new AtomicInteger();

    /** Only the last two rounds flush while requests arrive. */
    @Simulation(seeds = 300)
    void flushesEveryRequest() throws InterruptedException {
        for (int round = 0; round < ROUNDS; round++) {
            boolean flushes = round >= ROUNDS - 2;
            Workers.serve(request -> {
                pending.incrementAndGet();
                if (flushes && request % 500 == 250) {
                    flush();
                }
            });
        }
        check(flushed.get() + pending.get() == ROUNDS * Workers.REQUESTS, "a request was never flushed");
    }

    private void flush() {
        flushed.addAndGet(pending.get());
        pending.set(0);
    }
}

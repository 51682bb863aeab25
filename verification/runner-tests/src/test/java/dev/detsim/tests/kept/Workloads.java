package dev.detsim.tests.kept;

import static dev.detsim.tests.kept.Workers.check;

import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;

/** Random workloads of named operations. Saved plans depend on this code; see {@link Workers}. */
final class Workloads {
    private final Map<Integer, Integer> store = new HashMap<>();
    private final Map<Integer, Integer> cache = new HashMap<>();
    private final AtomicInteger stock = new AtomicInteger();
    private final AtomicInteger delivered = new AtomicInteger();

    /** A deletion leaves its key in the cache. The failure depends only on the random operations. */
    @Simulation(seeds = 2_000)
    void readsWhatIsStored(Sim sim) throws Exception {
        var random = new Random();
        for (int i = 0; i < 30; i++) {
            int key = random.nextInt(25);
            int value = i;
            switch (random.nextInt(3)) {
                case 0 -> sim.operation(i + ": put " + key, () -> put(key, value));
                case 1 -> sim.operation(i + ": delete " + key, () -> store.remove(key));
                default -> sim.operation(i + ": get " + key,
                        () -> check(store.containsKey(key) || !cache.containsKey(key), "a deleted key was read"));
            }
        }
    }

    private void put(int key, int value) {
        store.put(key, value);
        cache.put(key, value);
    }

    /** The failure needs two particular operations to interleave. */
    @Simulation(seeds = 2_000)
    void countsEveryDelivery(Sim sim) throws InterruptedException {
        Workers.run(() -> deliver(sim, "north"), () -> deliver(sim, "south"));
        check(stock.get() == delivered.get(), "a delivery was not counted");
    }

    private void deliver(Sim sim, String gate) throws Exception {
        var random = new Random();
        for (int i = 0; i < 8; i++) {
            Thread.sleep(random.nextInt(4));
            sim.operation(gate + " delivery " + i, this::restock);
        }
    }

    private void restock() {
        stock.set(stock.get() + 1);
        delivered.incrementAndGet();
    }
}

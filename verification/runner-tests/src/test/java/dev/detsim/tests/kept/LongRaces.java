package dev.detsim.tests.kept;

import static dev.detsim.tests.kept.Workers.check;

import dev.detsim.junit.Simulation;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Race conditions among thousands of correct requests. Saved plans depend on this code; see {@link Workers}. */
final class LongRaces {
    private static final int SESSION = -1;
    private final AtomicInteger sold = new AtomicInteger();
    private final AtomicInteger open = new AtomicInteger(1);
    private final Map<Integer, String> cache = new ConcurrentHashMap<>();
    private final Object tableLock = new Object();
    private volatile int[] table = new int[1];
    private volatile boolean isBroken;
    private volatile String host = "a";
    private volatile int port = 1;
    private volatile boolean isMixed;

    /** Every hundredth request updates the counter without an atomic operation. */
    @Simulation(seeds = 300)
    void countsEverySale() throws InterruptedException {
        Workers.serve(request -> {
            if (request % 100 == 0) {
                sellByPhone();
            } else {
                sold.incrementAndGet();
            }
        });
        check(sold.get() == Workers.REQUESTS, "a sale was not counted");
    }

    private void sellByPhone() {
        sold.set(sold.get() + 1);
    }

    /** The table is copied under its lock, but published after the lock is released. */
    @Simulation(seeds = 300)
    void resizesWithoutLoss() throws InterruptedException {
        Workers.serve(request -> {
            synchronized (tableLock) {
                int[] current = table;
                current[0]++;
            }
            if (request == 2_500) {
                grow();
            }
        });
        check(table[0] == Workers.REQUESTS, "a count was lost in the resize");
    }

    private void grow() {
        int[] larger = new int[2];
        synchronized (tableLock) {
            larger[0] = table[0];
        }
        table = larger;
    }

    /** A failed request and the periodic health check both replace the broken connection. */
    @Simulation(seeds = 300)
    void reconnectsOnce() throws InterruptedException {
        Workers.serve(request -> {
            if (request == 3_010) {
                open.decrementAndGet();
                isBroken = true;
                replaceIfBroken();
            } else if (request % 40 == 0) {
                replaceIfBroken();
            }
        });
        check(open.get() == 1, "a connection has leaked");
    }

    private void replaceIfBroken() {
        if (isBroken) {
            open.incrementAndGet();
            isBroken = false;
        }
    }

    /** The only eviction goes through a method that every request calls. */
    @Simulation(seeds = 600)
    void evictsOnlyExpiredEntries() throws InterruptedException {
        cache.put(SESSION, "expired");
        Workers.serve(request -> {
            cache.put(request, "fresh");
            invalidate(request);
            if (request == 2_000 && "expired".equals(cache.get(SESSION))) {
                invalidate(SESSION);
            } else if (request == 2_020) {
                cache.put(SESSION, "fresh");
            }
        });
        check(cache.containsKey(SESSION), "a fresh entry was evicted");
    }

    private void invalidate(int key) {
        cache.remove(key);
    }

    /** Needs two delays: one of the probe, and one between the two writes of the failover. */
    @Simulation(seeds = 1_000)
    void failsOverAtomically() throws InterruptedException {
        Workers.serve(request -> {
            if (request == 1_492) {
                probe();
            } else if (request == 1_500) {
                failOver();
            }
        });
        check(!isMixed, "the probe saw the new host with the old port");
    }

    private void probe() {
        int seenPort = port;
        isMixed = host.equals("b") && seenPort == 1 && port == 1;
    }

    private void failOver() {
        host = "b";
        port = 2;
    }
}

package dev.detsim.tests.guide;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.detsim.junit.Simulation;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

class CacheLoadTest {
    @Simulation(seeds = 100)
    void loadsEachKeyOnce() throws Exception {
        var cache = new ConcurrentHashMap<String, Integer>();
        var loads = new AtomicInteger();
        Callable<Integer> lookUp = () -> cache.computeIfAbsent("key", key -> loads.incrementAndGet());

        ExecutorService pool = Executors.newFixedThreadPool(2);
        for (Future<Integer> result : pool.invokeAll(List.of(lookUp, lookUp))) {
            assertEquals(1, result.get());
        }
        pool.shutdown();
        assertEquals(1, loads.get());
    }
}

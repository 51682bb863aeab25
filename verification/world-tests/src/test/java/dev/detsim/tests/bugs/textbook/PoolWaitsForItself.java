package dev.detsim.tests.bugs.textbook;

import dev.detsim.tests.bugs.Crew;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Tasks wait for tasks of their own pool: if all its threads wait, nobody is left to run what they wait for. */
final class PoolWaitsForItself {
    private static final int THREADS = 2;

    private PoolWaitsForItself() {
    }

    static void wrong() throws Exception {
        try (ExecutorService pool = Executors.newFixedThreadPool(THREADS)) {
            run(pool, pool);
        }
    }

    static void right() throws Exception {
        try (ExecutorService pool = Executors.newFixedThreadPool(THREADS);
                ExecutorService parts = Executors.newFixedThreadPool(THREADS)) {
            run(pool, parts);
        }
    }

    private static void run(ExecutorService pool, ExecutorService parts) throws Exception {
        Future<Integer> one = pool.submit(() -> parts.submit(() -> 1).get());
        Future<Integer> two = pool.submit(() -> parts.submit(() -> 2).get());
        Crew.check(one.get() + two.get() == 3, "the sum is wrong");
    }
}

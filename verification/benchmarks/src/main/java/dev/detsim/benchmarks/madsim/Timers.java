package dev.detsim.benchmarks.madsim;

import dev.detsim.Sim;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs 100 threads, each of which sleeps 1,000 times for 1 to 10 ms. */
final class Timers {
    private static final int THREADS = 100;
    private static final int SLEEPS = 1_000;

    int run(Sim sim) throws Exception {
        try (var executor = Executors.newFixedThreadPool(THREADS)) {
            var sleepers = new ArrayList<Future<Integer>>();
            for (int thread = 0; thread < THREADS; thread++) {
                int offset = thread;
                sleepers.add(executor.submit(() -> sleepRepeatedly(offset)));
            }
            int sleeps = 0;
            for (var sleeper : sleepers) {
                sleeps += sleeper.get();
            }
            return sleeps;
        }
    }

    private static int sleepRepeatedly(int offset) throws InterruptedException {
        for (int sleep = 0; sleep < SLEEPS; sleep++) {
            var duration = Duration.ofMillis(1 + (offset + sleep) % 10);
            long start = System.nanoTime();
            Thread.sleep(duration);
            if (System.nanoTime() - start < duration.toNanos()) {
                throw new AssertionError("a sleep of [" + duration + "] ended early");
            }
        }
        return SLEEPS;
    }
}

package dev.detsim.tests.bugs.flaky;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Counts the runs of a periodic task, cancels it, and expects no other: one may begin between the two. */
final class StoppedTimer {
    private StoppedTimer() {
    }

    static void flaky() throws Exception {
        cancel(false);
    }

    static void steady() throws Exception {
        cancel(true);
    }

    private static void cancel(boolean allowsLateRuns) throws Exception {
        var runs = new AtomicInteger();
        try (var timer = Executors.newScheduledThreadPool(1)) {
            long start = System.nanoTime();
            var task = timer.scheduleAtFixedRate(runs::incrementAndGet, 0, 50, TimeUnit.MILLISECONDS);
            Thread.sleep(200);
            int seen = runs.get();
            task.cancel(true);
            // The original fix allows one late run, which assumes that no thread stalls for a whole period.
            long due = 1 + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start) / 50;
            long late = allowsLateRuns ? Math.max(1, due - seen) : 0;
            Thread.sleep(200);
            assertTrue(runs.get() <= seen + late, () -> "expected " + seen + " runs, but there were " + runs);
        }
    }
}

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
        cancel(0);
    }

    static void steady() throws Exception {
        cancel(1);
    }

    private static void cancel(int late) throws Exception {
        var runs = new AtomicInteger();
        try (var timer = Executors.newScheduledThreadPool(1)) {
            var task = timer.scheduleAtFixedRate(runs::incrementAndGet, 0, 50, TimeUnit.MILLISECONDS);
            Thread.sleep(200);
            int seen = runs.get();
            task.cancel(true);
            Thread.sleep(200);
            assertTrue(runs.get() <= seen + late, () -> "expected " + seen + " runs, but there were " + runs);
        }
    }
}

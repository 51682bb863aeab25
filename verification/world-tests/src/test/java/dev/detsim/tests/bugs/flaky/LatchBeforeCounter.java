package dev.detsim.tests.bugs.flaky;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A scheduled action opens the latch that the test waits for, and counts itself after that. */
final class LatchBeforeCounter {
    private final CountDownLatch latch = new CountDownLatch(1);
    private final AtomicInteger counter = new AtomicInteger();

    static void flaky() throws Exception {
        var test = new LatchBeforeCounter();
        test.schedule(() -> {
            test.latch.countDown();
            test.counter.incrementAndGet();
        });
    }

    static void steady() throws Exception {
        var test = new LatchBeforeCounter();
        test.schedule(() -> {
            test.counter.incrementAndGet();
            test.latch.countDown();
        });
    }

    private void schedule(Runnable action) throws InterruptedException {
        try (var timer = Executors.newScheduledThreadPool(1)) {
            timer.schedule(action, 30, TimeUnit.MILLISECONDS);
            latch.await();
            assertEquals(1, counter.get());
        }
    }
}

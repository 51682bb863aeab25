package dev.detsim.tests.bugs.flaky;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;

/** Sleeps for as long as the work of all threads should take. */
final class SleepForResult {
    private static final int TASKS = 4;
    private final CountDownLatch open = new CountDownLatch(TASKS);

    static void flaky() throws Exception {
        var work = new SleepForResult();
        try (var pool = Executors.newFixedThreadPool(TASKS)) {
            for (int i = 0; i < TASKS; i++) {
                pool.submit(work::answer);
            }
            Thread.sleep(15);
            assertEquals(0, work.open.getCount());
        }
    }

    static void steady() throws Exception {
        var work = new SleepForResult();
        try (var pool = Executors.newFixedThreadPool(TASKS)) {
            for (int i = 0; i < TASKS; i++) {
                pool.submit(work::answer);
            }
            work.open.await();
        }
    }

    private boolean answer() throws InterruptedException {
        Thread.sleep(5);
        open.countDown();
        return true;
    }
}

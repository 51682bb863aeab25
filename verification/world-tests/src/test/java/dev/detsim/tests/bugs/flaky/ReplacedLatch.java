package dev.detsim.tests.bugs.flaky;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Makes a new latch for the next message, which a fast consumer has counted down on the old one by then. */
final class ReplacedLatch {
    private volatile CountDownLatch received = new CountDownLatch(1);

    static void flaky() throws Exception {
        var test = new ReplacedLatch();
        try (var consumer = Executors.newSingleThreadExecutor()) {
            consumer.submit(() -> test.received.countDown());
            test.received = new CountDownLatch(1);
            test.expectMessage();
        }
    }

    static void steady() throws Exception {
        var test = new ReplacedLatch();
        try (var consumer = Executors.newSingleThreadExecutor()) {
            test.received = new CountDownLatch(1);
            consumer.submit(() -> test.received.countDown());
            test.expectMessage();
        }
    }

    private void expectMessage() throws InterruptedException {
        assertTrue(received.await(1, TimeUnit.SECONDS));
    }
}

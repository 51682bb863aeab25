package dev.detsim.tests.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests that fail now and then, or always. */
class Flaky {
    private final AtomicInteger count = new AtomicInteger();

    @Test
    void losesAnUpdateNowAndThen() throws InterruptedException {
        var one = Thread.ofPlatform().start(this::increment);
        var other = Thread.ofPlatform().start(this::increment);
        one.join();
        other.join();
        assertEquals(2, count.get());
    }

    private void increment() {
        count.set(count.get() + 1);
    }

    @Test
    void waitsForItselfNowAndThen() throws InterruptedException, ExecutionException {
        try (var threads = Executors.newFixedThreadPool(2)) {
            var one = new Object();
            var other = new Object();
            var first = threads.submit(() -> inBoth(one, other));
            threads.submit(() -> inBoth(other, one)).get();
            first.get();
        }
    }

    private void inBoth(Object outer, Object inner) {
        synchronized (outer) {
            synchronized (inner) {
                increment();
            }
        }
    }

    @Test
    void failsAlways() {
        assertEquals(1, count.get());
    }
}

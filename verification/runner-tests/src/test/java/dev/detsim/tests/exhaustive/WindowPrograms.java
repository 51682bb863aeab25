package dev.detsim.tests.exhaustive;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.detsim.junit.Simulation;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.ReentrantLock;

/** Programs that fail only if another thread runs just before a release, or does not run at a yield. */
final class WindowPrograms {
    private final Queue<Integer> queue = new ConcurrentLinkedQueue<>();
    private final ReentrantLock lock = new ReentrantLock();
    private volatile boolean isReady;

    private void submit() {
        queue.add(1);
        if (lock.tryLock()) {
            try {
                queue.clear();
            } finally {
                lock.unlock();
            }
        }
    }

    @Simulation(seeds = 1, enumerate = "schedules")
    void strandsAnItem() throws InterruptedException {
        var other = Thread.ofPlatform().start(this::submit);
        submit();
        other.join();
        assertTrue(queue.isEmpty(), "the bug");
    }

    @Simulation(seeds = 1, enumerate = "schedules")
    void spinsTooBriefly() {
        Thread.ofPlatform().start(() -> isReady = true);
        for (int i = 0; i < 500 && !isReady; i++) {
            Thread.onSpinWait();
        }
        assertTrue(isReady, "the bug");
    }

    @Simulation(seeds = 1, enumerate = "schedules")
    void spinsUntilReady() {
        Thread.ofPlatform().start(() -> isReady = true);
        while (!isReady) {
            Thread.onSpinWait();
        }
    }

    @Simulation(seeds = 1, enumerate = "schedules")
    void hasTwoWaiters() throws InterruptedException {
        synchronized (this) {
            for (int i = 0; i < 2; i++) {
                Thread.ofVirtual().start(this::enter);
                Thread.sleep(5);
            }
        }
        Thread.sleep(5);
    }

    private synchronized void enter() {
    }
}

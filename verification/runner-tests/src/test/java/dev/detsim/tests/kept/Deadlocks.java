package dev.detsim.tests.kept;

import dev.detsim.junit.Simulation;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** Programs that can block forever. Saved plans depend on this code; see {@link Workers}. */
final class Deadlocks {
    private final Object checking = new Object();
    private final Object savings = new Object();
    private final Object signal = new Object();
    private volatile boolean isReady;

    @Simulation(seeds = 2_000)
    void transfersBothWays() throws InterruptedException {
        Workers.run(() -> transfer(checking, savings), () -> transfer(savings, checking));
    }

    private void transfer(Object from, Object to) {
        synchronized (from) {
            synchronized (to) {
                isReady = true;
            }
        }
    }

    /** The cycle needs all three threads. */
    @Simulation(seeds = 2_000)
    void threePhilosophersEat() throws InterruptedException {
        List<Lock> forks = List.of(new ReentrantLock(), new ReentrantLock(), new ReentrantLock());
        Workers.run(() -> eat(forks.get(0), forks.get(1)), () -> eat(forks.get(1), forks.get(2)),
                () -> eat(forks.get(2), forks.get(0)));
    }

    private void eat(Lock left, Lock right) throws InterruptedException {
        Thread.sleep(ThreadLocalRandom.current().nextInt(2));
        left.lock();
        try {
            right.lock();
            try {
                isReady = true;
            } finally {
                right.unlock();
            }
        } finally {
            left.unlock();
        }
    }

    @Simulation(seeds = 2_000)
    void wakesTheWaiter() throws InterruptedException {
        Workers.run(this::awaitReady, this::becomeReady);
    }

    private void awaitReady() throws InterruptedException {
        while (!isReady) {
            synchronized (signal) {
                signal.wait();
            }
        }
    }

    private void becomeReady() {
        synchronized (signal) {
            isReady = true;
            signal.notifyAll();
        }
    }

    /** One request of thousands takes the locks in the opposite order. */
    @Simulation(seeds = 300)
    void refundsUnderLoad() throws InterruptedException {
        Workers.serve(request -> {
            if (request == 2_200) {
                transfer(savings, checking);
            } else if (request % 3 == 0) {
                transfer(checking, savings);
            }
        });
    }
}

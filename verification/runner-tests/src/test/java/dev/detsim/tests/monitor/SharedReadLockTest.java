package dev.detsim.tests.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** The main threads of two processes have the same ID. A read lock compares IDs for all holders but the first. */
class SharedReadLockTest {
    @Simulation(seeds = 1)
    void aProcessDoesNotSeeTheHoldsOfAnother(Sim sim) throws Exception {
        var lock = new ReentrantReadWriteLock();
        var held = new CountDownLatch(1);
        var holds = new CompletableFuture<Integer>();
        lock.readLock().lock();
        sim.node("holder").main(() -> {
            lock.readLock().lock();
            held.countDown();
            holds.join();
        }).start();
        held.await();
        sim.node("other").main(() -> holds.complete(lock.getReadHoldCount())).start();
        assertThat(holds.get()).isZero();
    }
}

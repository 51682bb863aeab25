package com.example.lessons;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.util.function.IntPredicate;

/**
 * Lesson 5: plans. Two workers add to a sum under a lock that expires after one second, as in Redis or etcd.
 *
 * <p>{@code mvn test -Dtest=Lesson5Plan} runs both tests. Expect {@code broken} to fail and {@code fixed} to pass.
 * A worker is paused while it holds the lock, and writes after the lock has expired.
 * {@code -Ddetsim.planTo=plan.txt} saves that pause to a file that you can edit.
 */
class Lesson5Plan {
    private long expires;
    private int owner;
    private int sum;
    private int added;

    @Simulation
    void broken(Sim sim) throws Exception {
        add(sim, writer -> true);
    }

    @Simulation
    void fixed(Sim sim) throws Exception {
        add(sim, writer -> writer == owner);
    }

    private void add(Sim sim, IntPredicate mayWrite) throws Exception {
        var workers = sim.nodes("worker", 2);
        workers.forEach(worker -> worker.main(() -> work(mayWrite)).start());
        sim.faults(Faults.swarm().only(FaultKind.PAUSE), workers);
        Thread.sleep(5000);
        synchronized (this) {
            assertEquals(added, sum);
        }
    }

    private void work(IntPredicate mayWrite) throws InterruptedException {
        while (true) {
            int me = lock();
            int read = sum;
            Thread.sleep(900);
            write(me, read + 1, mayWrite);
        }
    }

    private synchronized int lock() throws InterruptedException {
        while (System.currentTimeMillis() < expires) {
            wait(50);
        }
        expires = System.currentTimeMillis() + 1000;
        return ++owner;
    }

    private synchronized void write(int me, int value, IntPredicate mayWrite) {
        if (mayWrite.test(me)) {
            sum = value;
            added++;
        }
    }
}

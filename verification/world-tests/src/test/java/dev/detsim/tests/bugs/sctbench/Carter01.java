package dev.detsim.tests.bugs.sctbench;

import dev.detsim.tests.bugs.Crew;
import dev.detsim.tests.bugs.Program;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** Two kinds of work exclude each other: the first of a kind takes the resource while it holds the lock of the counters. */
final class Carter01 implements Program {
    private final Lock counters = new ReentrantLock();
    private final Lock resource = new ReentrantLock();

    @Override
    public void run() throws Exception {
        Crew.run(() -> work(new int[1]), () -> work(new int[1]));
    }

    private void work(int[] ofThisKind) {
        counters.lock();
        if (++ofThisKind[0] == 1) {
            resource.lock();
        }
        counters.unlock();
        counters.lock();
        if (--ofThisKind[0] == 0) {
            resource.unlock();
        }
        counters.unlock();
    }
}

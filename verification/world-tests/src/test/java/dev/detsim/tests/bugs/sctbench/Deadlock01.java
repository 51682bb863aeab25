package dev.detsim.tests.bugs.sctbench;

import dev.detsim.tests.bugs.Crew;
import dev.detsim.tests.bugs.Program;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** Two locks, taken in two orders. */
final class Deadlock01 implements Program {
    private final Lock a = new ReentrantLock();
    private final Lock b = new ReentrantLock();
    private int counter;

    @Override
    public void run() throws Exception {
        Crew.run(() -> add(a, b, 1), () -> add(b, a, -1));
    }

    private void add(Lock outer, Lock inner, int what) {
        outer.lock();
        inner.lock();
        counter += what;
        inner.unlock();
        outer.unlock();
    }
}

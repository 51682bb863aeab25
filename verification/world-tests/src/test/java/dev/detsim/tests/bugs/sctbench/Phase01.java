package dev.detsim.tests.bugs.sctbench;

import dev.detsim.tests.bugs.Crew;
import dev.detsim.tests.bugs.Program;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** Two threads go through a phase one after the other; the first does not give its lock back, so the second waits for ever. */
final class Phase01 implements Program {
    private final Lock phase = new ReentrantLock();
    private int passed;

    @Override
    public void run() throws Exception {
        Crew.run(this::pass, this::pass);
        Crew.check(passed == 2, passed + " of 2 threads have passed");
    }

    private void pass() {
        phase.lock();
        passed++;
    }
}

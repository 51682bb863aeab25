package dev.detsim.tests.bugs.sctbench;

import dev.detsim.tests.bugs.Crew;
import dev.detsim.tests.bugs.Program;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** Two numbers that belong together are written under a lock each; a reader may come between the two stages. */
final class Twostage implements Program {
    private final int writers;
    private final Lock firstLock = new ReentrantLock();
    private final Lock secondLock = new ReentrantLock();
    private int first;
    private int second;

    Twostage(int writers) {
        this.writers = writers;
    }

    @Override
    public void run() throws Exception {
        Crew.run(writers, this::write, this::read);
    }

    private void write() {
        firstLock.lock();
        first = 1;
        firstLock.unlock();
        secondLock.lock();
        second = first + 1;
        secondLock.unlock();
    }

    private void read() {
        firstLock.lock();
        int one = first;
        firstLock.unlock();
        if (one != 0) {
            secondLock.lock();
            int two = second;
            secondLock.unlock();
            Crew.check(two == one + 1, "the first stage is written, the second is not");
        }
    }
}

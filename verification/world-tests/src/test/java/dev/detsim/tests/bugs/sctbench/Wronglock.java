package dev.detsim.tests.bugs.sctbench;

import dev.detsim.tests.bugs.Crew;
import dev.detsim.tests.bugs.Program;

/** One thread guards a number with its lock, the others with another one. */
final class Wronglock implements Program {
    private final int others;
    private final Object itsLock = new Object();
    private final Object another = new Object();
    private volatile int number;

    Wronglock(int others) {
        this.others = others;
    }

    @Override
    public void run() throws Exception {
        Crew.run(others, this::add, this::addAndLook);
    }

    private void addAndLook() {
        synchronized (itsLock) {
            int before = number;
            number++;
            Crew.check(number == before + 1, "somebody else has changed the number");
        }
    }

    private void add() {
        synchronized (another) {
            number++;
        }
    }
}

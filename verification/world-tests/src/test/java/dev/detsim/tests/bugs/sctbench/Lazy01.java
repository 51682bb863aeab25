package dev.detsim.tests.bugs.sctbench;

import dev.detsim.tests.bugs.Crew;
import dev.detsim.tests.bugs.Program;

/** Two threads add to a number, a third one takes the sum of both for an error: it has to come last. */
final class Lazy01 implements Program {
    private int data;

    @Override
    public void run() throws Exception {
        Crew.run(() -> add(1), () -> add(2), this::look);
    }

    private synchronized void add(int what) {
        data += what;
    }

    private synchronized void look() {
        Crew.check(data < 3, "both have been here");
    }
}

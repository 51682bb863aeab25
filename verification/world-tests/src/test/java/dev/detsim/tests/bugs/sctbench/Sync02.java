package dev.detsim.tests.bugs.sctbench;

import dev.detsim.tests.bugs.Crew;
import dev.detsim.tests.bugs.Program;

/** Producer and consumer take equally many turns, but there are two elements at the beginning: the producer waits for ever. */
final class Sync02 implements Program {
    private static final int TURNS = 3;
    private int number = 2;

    @Override
    public void run() throws Exception {
        Crew.run(this::produce, this::consume);
    }

    private synchronized void produce() throws InterruptedException {
        for (int i = 0; i < TURNS; i++) {
            while (number > 0) {
                wait();
            }
            number++;
            notifyAll();
        }
    }

    private synchronized void consume() throws InterruptedException {
        for (int i = 0; i < TURNS; i++) {
            while (number == 0) {
                wait();
            }
            number--;
            notifyAll();
        }
    }
}

package dev.detsim.tests.bugs.sctbench;

import dev.detsim.tests.bugs.Crew;
import dev.detsim.tests.bugs.Program;

/** A producer waits until the only place is free; the consumer looks at what is there, and never takes it. */
final class Sync01 implements Program {
    private int number = 1;

    @Override
    public void run() throws Exception {
        Crew.run(this::produce, this::consume);
    }

    private synchronized void produce() throws InterruptedException {
        while (number > 0) {
            wait();
        }
        number++;
        notifyAll();
    }

    private synchronized void consume() throws InterruptedException {
        while (number == 0) {
            wait();
        }
        notifyAll();
    }
}

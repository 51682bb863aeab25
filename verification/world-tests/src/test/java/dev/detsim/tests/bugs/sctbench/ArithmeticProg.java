package dev.detsim.tests.bugs.sctbench;

import dev.detsim.tests.bugs.Crew;
import dev.detsim.tests.bugs.Program;

/** One thread hands over numbers one by one, another adds them up; the final check is wrong in every schedule. */
final class ArithmeticProg implements Program {
    private static final int LAST = 3;
    private int handed;
    private int total;

    @Override
    public void run() throws Exception {
        Crew.run(this::produce, this::consume);
        Crew.check(total != LAST * (LAST + 1) / 2, "the sum is right, which the program takes for an error");
    }

    private synchronized void produce() throws InterruptedException {
        for (int i = 1; i <= LAST; i++) {
            while (handed > 0) {
                wait();
            }
            handed = i;
            notifyAll();
        }
    }

    private synchronized void consume() throws InterruptedException {
        for (int i = 1; i <= LAST; i++) {
            while (handed == 0) {
                wait();
            }
            total += handed;
            handed = 0;
            notifyAll();
        }
    }
}

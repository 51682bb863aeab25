package dev.detsim.tests.bugs.sctbench;

import dev.detsim.tests.bugs.Crew;
import dev.detsim.tests.bugs.Program;

/** Three threads each take over the value of the one before; only in some orders do all have the same in the end. */
final class TokenRing implements Program {
    private int x1 = 1;
    private int x2 = 2;
    private int x3 = 1;
    private int moved;

    @Override
    public void run() throws Exception {
        Crew.run(() -> move(() -> x1 = (x3 + 1) % 4), () -> move(() -> x2 = x1), () -> move(() -> x3 = x2), this::look);
    }

    private synchronized void move(Runnable step) {
        step.run();
        moved++;
    }

    private synchronized void look() {
        if (moved == 3) {
            Crew.check(x1 == x2 && x2 == x3, "the values are " + x1 + ", " + x2 + " and " + x3);
        }
    }
}

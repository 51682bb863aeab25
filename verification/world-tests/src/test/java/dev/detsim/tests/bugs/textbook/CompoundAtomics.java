package dev.detsim.tests.bugs.textbook;

import dev.detsim.tests.bugs.Crew;
import java.util.concurrent.atomic.AtomicInteger;

/** Two atomic calls are not one: both buyers see that a ticket is left before either takes it. */
final class CompoundAtomics {
    private CompoundAtomics() {
    }

    static void wrong() throws Exception {
        var left = new AtomicInteger(1);
        Crew.run(() -> buy(left), () -> buy(left));
        Crew.check(left.get() == 0, "more tickets are sold than there were");
    }

    private static void buy(AtomicInteger left) {
        if (left.get() > 0) {
            left.decrementAndGet();
        }
    }

    static void right() throws Exception {
        var left = new AtomicInteger(1);
        Crew.run(() -> left.updateAndGet(n -> Math.max(0, n - 1)), () -> left.updateAndGet(n -> Math.max(0, n - 1)));
        Crew.check(left.get() == 0, "more tickets are sold than there were");
    }
}

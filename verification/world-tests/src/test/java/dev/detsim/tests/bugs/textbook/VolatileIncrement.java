package dev.detsim.tests.bugs.textbook;

import dev.detsim.tests.bugs.Crew;
import java.util.concurrent.atomic.AtomicInteger;

/** A volatile field is always up to date, but {@code ++} still reads it and writes it later. */
final class VolatileIncrement {
    private volatile int visits;

    static void wrong() throws Exception {
        var page = new VolatileIncrement();
        Crew.run(() -> page.visits++, () -> page.visits++);
        Crew.check(page.visits == 2, "a visit is lost");
    }

    static void right() throws Exception {
        var visits = new AtomicInteger();
        Crew.run(visits::incrementAndGet, visits::incrementAndGet);
        Crew.check(visits.get() == 2, "a visit is lost");
    }
}

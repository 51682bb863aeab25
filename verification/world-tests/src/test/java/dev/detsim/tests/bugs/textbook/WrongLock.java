package dev.detsim.tests.bugs.textbook;

import dev.detsim.tests.bugs.Crew;
import java.util.concurrent.atomic.AtomicInteger;

/** Two desks sell the same seats, each under a lock of its own. */
final class WrongLock {
    private final AtomicInteger seats;
    private final Object lock;

    private WrongLock(AtomicInteger seats, Object lock) {
        this.seats = seats;
        this.lock = lock;
    }

    static void wrong() throws Exception {
        run(new Object(), new Object());
    }

    static void right() throws Exception {
        var lock = new Object();
        run(lock, lock);
    }

    private static void run(Object one, Object two) throws InterruptedException {
        var seats = new AtomicInteger(2);
        Crew.run(new WrongLock(seats, one)::sell, new WrongLock(seats, two)::sell);
        Crew.check(seats.get() == 0, "a sale is lost");
    }

    private void sell() {
        synchronized (lock) {
            seats.set(seats.get() - 1);
        }
    }
}

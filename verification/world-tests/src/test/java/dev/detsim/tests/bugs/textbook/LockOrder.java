package dev.detsim.tests.bugs.textbook;

import dev.detsim.tests.bugs.Crew;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** Two locks that one thread takes in one order and another in the other. */
final class LockOrder {
    private final Lock orders = new ReentrantLock();
    private final Lock stock = new ReentrantLock();

    static void wrong() throws Exception {
        var shop = new LockOrder();
        Crew.run(() -> both(shop.orders, shop.stock), () -> both(shop.stock, shop.orders));
    }

    static void right() throws Exception {
        var shop = new LockOrder();
        Crew.run(() -> both(shop.orders, shop.stock), () -> both(shop.orders, shop.stock));
    }

    private static void both(Lock outer, Lock inner) {
        outer.lock();
        try {
            inner.lock();
            inner.unlock();
        } finally {
            outer.unlock();
        }
    }
}

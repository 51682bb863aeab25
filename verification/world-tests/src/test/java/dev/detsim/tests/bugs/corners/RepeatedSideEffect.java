package dev.detsim.tests.bugs.corners;

import dev.detsim.tests.bugs.Crew;
import java.util.concurrent.atomic.AtomicInteger;

/** An atomic update does something besides, which is done again if another thread came between. */
final class RepeatedSideEffect {
    private final AtomicInteger stock = new AtomicInteger();
    private final AtomicInteger letters = new AtomicInteger();

    static void wrong() throws Exception {
        var shop = new RepeatedSideEffect();
        shop.run(() -> shop.stock.updateAndGet(stock -> {
            shop.letters.incrementAndGet();
            return stock + 1;
        }));
    }

    static void right() throws Exception {
        var shop = new RepeatedSideEffect();
        shop.run(() -> {
            shop.stock.updateAndGet(stock -> stock + 1);
            shop.letters.incrementAndGet();
        });
    }

    private void run(Runnable delivery) throws InterruptedException {
        Crew.run(delivery::run, delivery::run);
        Crew.check(letters.get() == 2, "two deliveries, and more letters");
    }
}

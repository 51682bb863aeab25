package dev.detsim.tests.bugs.textbook;

import dev.detsim.tests.bugs.Crew;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Each call on a synchronized list is safe, but not an iteration over it while another thread adds. */
final class IterationWhileAdding {
    private final List<Integer> prices = Collections.synchronizedList(new ArrayList<>(List.of(1, 2, 3)));
    private final AtomicInteger sum = new AtomicInteger();

    static void wrong() throws Exception {
        var order = new IterationWhileAdding();
        Crew.run(order::sumUp, () -> order.prices.add(4));
    }

    static void right() throws Exception {
        var order = new IterationWhileAdding();
        Crew.run(() -> {
            synchronized (order.prices) {
                order.sumUp();
            }
        }, () -> order.prices.add(4));
    }

    private void sumUp() {
        for (int price : prices) {
            sum.addAndGet(price);
        }
    }
}

package shop;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.concurrent.atomic.AtomicInteger;

@ApplicationScoped
public class Stock {
    private final AtomicInteger left = new AtomicInteger();

    public void fill(int count) {
        left.set(count);
    }

    public int left() {
        return left.get();
    }

    /** The bug: two threads can both see the last item. */
    public boolean take() {
        if (left.get() <= 0) {
            return false;
        }
        left.decrementAndGet();
        return true;
    }
}

package com.example;

import java.util.concurrent.atomic.AtomicInteger;

public class Seats {
    private final AtomicInteger free = new AtomicInteger(1);

    public int bookTwice() throws InterruptedException {
        var other = new Thread(this::book);
        other.start();
        book();
        other.join();
        return free.get();
    }

    private void book() {
        if (free.get() > 0) {
            free.decrementAndGet();
        }
    }
}

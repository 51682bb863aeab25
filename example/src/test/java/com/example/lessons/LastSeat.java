package com.example.lessons;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.detsim.junit.Simulation;
import java.util.concurrent.atomic.AtomicInteger;

/** The test of the guide to fixing a bug. It fails on purpose: {@code mvn test -Dtest=LastSeat}. */
class LastSeat {
    @Simulation(seeds = 100)
    void isSoldOnce() throws Exception {
        var seats = new AtomicInteger(1);
        Runnable book = () -> { if (seats.get() > 0) seats.decrementAndGet(); };
        var other = new Thread(book, "other");
        other.start();
        book.run();
        other.join();
        assertEquals(0, seats.get());
    }
}

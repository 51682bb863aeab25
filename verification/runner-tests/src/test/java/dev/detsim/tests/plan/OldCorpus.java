package dev.detsim.tests.plan;

import dev.detsim.junit.Simulation;
import java.util.Collections;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The failing simulations whose plans, in {@code kept/corpus-format-1}, were written by detsim at commit 05a1c235. Each race comes after
 * calls that were no scheduling points then. Do not change this class: the plans count its accesses.
 */
final class OldCorpus {
    @SuppressWarnings("serial")
    private static final class Statistics extends AtomicInteger {
    }

    private final Statistics statistics = new Statistics();
    private final Set<String> customers = Collections.newSetFromMap(new ConcurrentHashMap<>());
    private final AtomicInteger seats = new AtomicInteger(1);
    private int plainSeats = 1;

    @Simulation(seeds = 300)
    void sellsTheLastSeatOnce() throws InterruptedException {
        twice(this::book);
        requireNoOverbooking(seats.get());
    }

    @Simulation(seeds = 300)
    void countsPlainSeats() throws InterruptedException {
        twice(this::bookPlainly);
        requireNoOverbooking(plainSeats);
    }

    private void book() {
        statistics.incrementAndGet();
        customers.add(System.getProperty("customer", "anybody"));
        if (seats.get() > 0) {
            seats.decrementAndGet();
        }
    }

    private void bookPlainly() {
        statistics.incrementAndGet();
        statistics.incrementAndGet();
        if (plainSeats > 0) {
            plainSeats--;
        }
    }

    private static void twice(Runnable booking) throws InterruptedException {
        Thread other = new Thread(booking);
        other.start();
        booking.run();
        other.join();
    }

    private static void requireNoOverbooking(int left) {
        if (left < 0) {
            throw new AssertionError("overbooked");
        }
    }
}

package dev.detsim.tests.runner;

import dev.detsim.runner.SeedSweep;
import java.util.concurrent.atomic.AtomicInteger;

/** The race for the last seat, in a program that uses no test framework. */
public final class LastSeatMain {
    private LastSeatMain() {
    }

    public static void main(String[] arguments) {
        int seats = Integer.parseInt(arguments[0]);
        SeedSweep.seeds(100).run(sim -> bookTwice(seats));
    }

    private static void bookTwice(int available) throws InterruptedException {
        var seats = new AtomicInteger(available);
        Runnable book = () -> {
            if (seats.get() > 0) {
                seats.decrementAndGet();
            }
        };
        var other = new Thread(book, "other");
        other.start();
        book.run();
        other.join();
        if (seats.get() < 0) {
            throw new AssertionError("the last seat was sold twice");
        }
    }
}

package dev.detsim.tests.engines;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;

/** What the sample tests of all engines do. */
public final class Samples {
    /** The system property that {@link #pass} sets. Each simulated process has its own properties, so only a plain run leaves it behind. */
    static final String RAN = "engines.ran";
    static final String LEAKED = "connections were left open";
    private static final AtomicInteger OPEN = new AtomicInteger();

    private Samples() {
    }

    public static void pass() {
        System.setProperty(RAN, "true");
    }

    /** Fails if both buyers get the only seat. */
    public static void sellOneSeat() throws InterruptedException {
        var seats = new AtomicInteger(1);
        Runnable buy = () -> {
            if (seats.get() > 0) {
                seats.decrementAndGet();
            }
        };
        var other = new Thread(buy);
        other.start();
        buy.run();
        other.join();
        if (seats.get() != 0) {
            throw new AssertionError("the seat was sold twice");
        }
    }

    /** Runs a program that exits with 0 or 1, which a simulation refuses to do. */
    public static void runProcess(boolean succeeds) throws IOException, InterruptedException {
        if (new ProcessBuilder(Boolean.toString(succeeds)).start().waitFor() != 0) {
            throw new AssertionError("the process has failed");
        }
    }

    /** Leaves connections open. The teardown tolerates one. */
    public static void leak(int connections) {
        OPEN.addAndGet(connections);
    }

    static void forgetLeaks() {
        OPEN.set(0);
    }

    /** Is the teardown of each engine. */
    public static void checkLeaks() {
        if (OPEN.getAndSet(0) > 1) {
            throw new AssertionError(LEAKED);
        }
    }
}

package dev.detsim.runner.common.plugin;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs an action, which usually prints a line, whenever there has been no output for a period of real time. */
public final class Heartbeat implements AutoCloseable {
    /** The longest silence that users get by default. */
    public static final Duration USUAL_PERIOD = Duration.ofMillis(9_600);
    /** The number of times in each period that it looks at the silence. */
    private static final int LOOKS = 25;

    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread;
    private volatile long lastBeat = System.nanoTime();

    /**
     * Starts a heartbeat.
     *
     * @param silence returns the time since output that {@link #beat} does not hear of
     * @param action  gets the time since this start
     */
    public Heartbeat(Duration period, Supplier<Duration> silence, Consumer<Duration> action) {
        long start = lastBeat;
        thread = new Thread(() -> {
            while (!awaitClose(period.dividedBy(LOOKS))) {
                long now = System.nanoTime();
                if (now - lastBeat >= period.toNanos() && silence.get().compareTo(period) >= 0) {
                    beat();
                    action.accept(Duration.ofNanos(now - start));
                }
            }
        }, "detsim-heartbeat");
        thread.setDaemon(true);
        thread.start();
    }

    /** Starts a heartbeat that hears of all output. */
    public Heartbeat(Duration period, Consumer<Duration> action) {
        this(period, () -> period, action);
    }

    /** Notes that there has been output. */
    public void beat() {
        lastBeat = System.nanoTime();
    }

    private boolean awaitClose(Duration time) {
        try {
            return closed.await(time.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    /** Ends the heartbeat, and waits for an action that is running. */
    @Override
    public void close() {
        closed.countDown();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

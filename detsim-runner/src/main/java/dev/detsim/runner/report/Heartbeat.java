package dev.detsim.runner.report;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Prints a line at regular intervals while work that has no other progress lines goes on. */
public final class Heartbeat implements AutoCloseable {
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("detsim-progress").factory());

    /** Starts printing. A period of zero turns it off. */
    public Heartbeat(String activity, Duration period, Consumer<String> out) {
        var beats = new AtomicLong();
        if (period.isPositive()) {
            var _ = timer.scheduleAtFixedRate(
                    () -> out.accept("detsim: %s has been running for %d s".formatted(activity,
                            period.multipliedBy(beats.incrementAndGet()).toSeconds())),
                    period.toNanos(), period.toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    @Override
    public void close() {
        timer.close();
    }
}

package dev.detsim.runner.common;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** The end of a period on some clock, such as real time or the CPU time of a JVM. Instances are immutable. */
public final class Deadline {
    /** A deadline that never comes. */
    public static final Deadline NONE = new Deadline(() -> 0, Long.MAX_VALUE);

    private final LongSupplier clock;
    private final long start;
    private final long length;

    private Deadline(LongSupplier clock, long length) {
        this.clock = clock;
        this.start = clock.getAsLong();
        this.length = Math.max(0, length);
    }

    /** Returns the end of a period that starts now, on a clock that counts nanoseconds. */
    public static Deadline after(Duration time, LongSupplier clock) {
        return new Deadline(clock, TimeUnit.NANOSECONDS.convert(time));
    }

    /** Returns a deadline that comes so much earlier. */
    public Deadline reserving(Duration time) {
        return isSet() ? after(remaining().minus(time), clock) : this;
    }

    /** Returns an equal share of the remaining time, for one of so many tasks. */
    public Duration share(long tasks) {
        return remaining().dividedBy(Math.max(1, tasks));
    }

    /** Returns the length of the whole period. */
    public Duration length() {
        return Duration.ofNanos(length);
    }

    /** Returns the remaining time, which is negative after the deadline. */
    public Duration remaining() {
        return Duration.ofNanos(length - elapsedNanos());
    }

    /** Returns the fraction of the period that has passed; 1 or more after the deadline. */
    public double usedShare() {
        return length == 0 ? 1 : (double) elapsedNanos() / length;
    }

    /** Returns whether the deadline has come. */
    public boolean isOver() {
        return elapsedNanos() >= length;
    }

    /** Returns whether the deadline ever comes. */
    public boolean isSet() {
        return length != Long.MAX_VALUE;
    }

    private long elapsedNanos() {
        return Math.max(0, clock.getAsLong() - start);
    }
}

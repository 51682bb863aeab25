package dev.detsim.core.schedule;

import dev.detsim.core.random.Draws;

/**
 * A token bucket for the time during which any thread of a world is delayed. Delays fill at most 375 ms of any 500 ms, and a sixth of any
 * further time, so they cannot make a generous timeout expire. The bucket is shared because a request can pass through all threads and nodes.
 */
public final class DelayBudget {
    /** The shortest delay, in nanoseconds. */
    static final long SHORTEST = 16_000;
    /** The longest ordinary delay is {@link #SHORTEST} doubled this many times, 32 ms. */
    private static final int DOUBLINGS = 11;
    /** The size of the bucket, and so the longest delay, in nanoseconds. */
    public static final long CAPACITY = 340_000_000;
    /** The bucket gains one nanosecond in this many during which no thread is delayed. */
    private static final int REFILL_PERIOD = 5;
    /** An ordinary delay may use a full bucket divided by this, and a smaller part of an emptier one. */
    private static final int PART_DIVISOR = 5;
    /** Number of times that a delay is halved in a node that is starting. */
    private static final int START_UP_HALVINGS = 5;

    private long level = CAPACITY;
    /** The virtual time at which the last of the current delays ends. */
    private long delayedUntil;
    private long largestExcess;

    DelayBudget() {
    }

    /** Returns a duration in nanoseconds. Every order of magnitude occurs, and the longer ones more often. */
    static long randomDuration(Draws draws) {
        int first = draws.below(DOUBLINGS);
        long least = SHORTEST << Math.max(first, draws.below(DOUBLINGS));
        return draws.between(least, 2 * least);
    }

    /** Returns the delay that a thread gets in place of a chosen one: at most 1 ms in a node that is starting, as tests wait for that with a sleep. */
    static long forThread(ThreadState thread, long nanos) {
        return thread.process.isStarting ? nanos >> START_UP_HALVINGS : nanos;
    }

    /** Returns the longest delay that can start now. A delay costs nothing while it overlaps with another. */
    long available(long now) {
        return levelAt(now) + Math.max(0, delayedUntil - now);
    }

    /** Returns whether any delay is in progress. */
    boolean isDelaying(long now) {
        return now < delayedUntil;
    }

    /**
     * Pays for a delay that starts now, and returns its duration. It is shortened to a part of the budget, and that part shrinks with the
     * budget. The thousandth delay of a run thus still lets other threads make hundreds of accesses.
     */
    long spendPart(long now, long nanos) {
        long left = levelAt(now);
        return spend(now, Math.min(nanos, Math.max(delayedUntil - now, left * left / CAPACITY / PART_DIVISOR)));
    }

    /** Pays for a delay that starts now, and returns its duration. More than {@link #available} leaves the bucket in debt. */
    long spend(long now, long nanos) {
        long end = now + nanos;
        level = levelAt(now) - Math.max(0, end - Math.max(now, delayedUntil));
        delayedUntil = Math.max(delayedUntil, end);
        return nanos;
    }

    /** Pays for a delay that a plan lists, which may exceed the budget. */
    public void spendListed(long now, long nanos) {
        spend(now, nanos);
        largestExcess = Math.max(largestExcess, -level);
    }

    /** Returns how many more nanoseconds the bucket would have to hold for the listed delays so far. */
    public long largestExcess() {
        return largestExcess;
    }

    /** Fills the bucket for a new test or episode. */
    void refill() {
        level = CAPACITY;
    }

    private long levelAt(long now) {
        return Math.min(CAPACITY, level + Math.max(0, now - delayedUntil) / REFILL_PERIOD);
    }
}

package dev.detsim.core.schedule;

import dev.detsim.core.plan.SwitchRates;

/**
 * Thins out the scheduling points of a node's thread that computes for long, such as one that starts a framework. This applies only while no other
 * thread of its process is ready. Other processes cannot see its memory, so a switch to them would cost time and find nothing.
 */
public final class SparsePoints {
    /** The virtual time of an access in nanoseconds, in place of the time that the omitted steps would take. */
    public static final long NANOS_PER_ACCESS = 100;
    /** The number of accesses without waiting after which points begin to thin out. */
    private static final int BUSY = 2_000;
    /** After that, the mean distance between points grows by one for each this many accesses. */
    private static final int THINNING = 16;
    private static final int LONGEST_DISTANCE = 1_024;
    /** After this many accesses the thread probably spins, and the other rules for spin loops apply. */
    private static final long ENDLESS = 20_000_000;

    /** The mean distance between points that the seed has chosen; 0 if points are never thinned out. */
    private final int usualDistance;

    SparsePoints(boolean isEnabled, SwitchRates rates) {
        usualDistance = isEnabled ? rates.accesses() : 0;
    }

    /** Returns whether the points of a running thread may be sparse now. */
    public boolean appliesTo(ThreadState thread, Turns turns) {
        return thread.accessesSinceWait > BUSY && thread.accessesSinceWait < ENDLESS && usualDistance > 0
                && distance(thread) > usualDistance && turns.isAloneInProcess(thread);
    }

    /** Returns the number of accesses until the next point of such a thread, given 64 random bits. */
    public int next(ThreadState thread, long random) {
        return AccessRate.exponential(distance(thread), random);
    }

    private static long distance(ThreadState thread) {
        return Math.min(LONGEST_DISTANCE, (thread.accessesSinceWait - BUSY) / THINNING);
    }
}

package dev.detsim.core.schedule;

import dev.detsim.core.plan.SwitchRates;

/**
 * Chooses the number of accesses between two scheduling points of a thread. A new thread has many points, because short threads that start
 * together can only interleave at their beginning. A thread that computes for long without waiting or waking another has few, because
 * points cost far more than accesses.
 */
public final class AccessRate {
    /**
     * For a node's thread that is alone in its process, the mean distance grows by one for each this many nanoseconds of uninterrupted work.
     * Other processes cannot see its memory.
     */
    private static final int THINNING = 16 * CpuTime.ACCESS_NANOS;
    /** For other threads, the mean distance grows this many times as slowly. */
    private static final int SHARED_THINNING_DIVISOR = 1_024;
    /** Maximum mean number of accesses between two points that thinning can reach. */
    private static final int LONGEST_DISTANCE = 1_024;
    /** Uninterrupted work after which a node's thread that is alone in its process gets fewer points. */
    private static final int SPARSE_AFTER_NANOS = 12_500;
    /** With points in plain memory, a new thread's mean distance is the square of its number of points, divided by this. */
    private static final int PLAIN_START_DIVISOR = 16;

    private final SwitchRates rates;
    private final boolean startsDense;
    private boolean isCoarse;

    AccessRate(SwitchRates rates, boolean startsDense) {
        this.rates = rates;
        this.startsDense = startsDense;
    }

    /** Gives all threads the longest distance between their points. Some points remain, so that a spin loop lets other threads run. */
    void coarsen() {
        isCoarse = true;
    }

    boolean isCoarse() {
        return isCoarse;
    }

    /** Returns whether a running thread gets fewer points only as long as no thread that can see its memory is ready. */
    public boolean isSparse(ThreadState thread, Turns turns) {
        if (isCoarse || thread.workSinceProgress <= SPARSE_AFTER_NANOS || rates.accesses() == 0) {
            return false;
        }
        // The test's threads share objects with all nodes. The exit from a monitor can wake a thread without any hook.
        return thread.process.isOfTest ? thread.isInLongComputation() && !turns.isAnyReady() && !turns.isAnyAtMonitor()
                : turns.isAloneInProcess(thread) && !thread.process.isAnyEnteringMonitor();
    }

    /**
     * Returns the number of accesses until a thread's next point. Unless the run is coarse, it is exponentially distributed, so each access
     * is as likely to be one.
     *
     * @param points the number of points that the thread has had
     * @param random 64 random bits
     */
    public int next(ThreadState thread, boolean isSparse, long points, long random) {
        if (isCoarse) {
            return (int) Long.remainderUnsigned(random, 2 * LONGEST_DISTANCE);
        }
        if (rates.accesses() == 0) {
            return 0;
        }
        long young = rates.plain() ? points * points / PLAIN_START_DIVISOR : points;
        long usual = startsDense ? Math.min(rates.accesses(), young) : rates.accesses();
        long thinned =
                Math.min(LONGEST_DISTANCE,
                        thread.workSinceProgress / THINNING / (isSparse ? 1 : SHARED_THINNING_DIVISOR));
        return (int) (-Math.log(1 - (random >>> 11) * 0x1.0p-53) * Math.max(usual, thinned));
    }
}

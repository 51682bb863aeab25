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
     * Other processes cannot see its memory. For other threads, it grows {@link #LONGEST_DISTANCE} times as slowly.
     */
    private static final int THINNING = 16 * CpuTime.ACCESS_NANOS;
    private static final int LONGEST_DISTANCE = 1_024;

    private final SwitchRates rates;
    private final boolean startsDense;

    AccessRate(SwitchRates rates, boolean startsDense) {
        this.rates = rates;
        this.startsDense = startsDense;
    }

    /** Returns whether a running thread gets fewer points only as long as no other thread of its process is ready. */
    public boolean isSparse(ThreadState thread, Turns turns) {
        return !thread.process.isOfTest && thread.workSinceProgress > Turns.TIME_SLICE / 4 && rates.accesses() > 0
                && turns.isAloneInProcess(thread);
    }

    /**
     * Returns the number of accesses until a thread's next point. It is exponentially distributed, so each access is as likely to be one.
     *
     * @param points the number of points that the thread has had
     * @param random 64 random bits
     */
    public int next(ThreadState thread, boolean isSparse, long points, long random) {
        if (rates.accesses() == 0) {
            return 0;
        }
        long young = rates.plain() ? points * points / SearchStrategy.PLAIN_FACTOR : points;
        long usual = startsDense ? Math.min(rates.accesses(), young) : rates.accesses();
        long thinned =
                Math.min(LONGEST_DISTANCE, thread.workSinceProgress / THINNING / (isSparse ? 1 : LONGEST_DISTANCE));
        return (int) (-Math.log(1 - (random >>> 11) * 0x1.0p-53) * Math.max(usual, thinned));
    }
}

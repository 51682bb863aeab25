package dev.detsim.core.schedule;

import dev.detsim.core.plan.SwitchRates;

/**
 * How many accesses that others can see a thread makes between two that are scheduling points. A thread begins with many points:
 * threads that are started together meet at their beginning, and short ones have nothing else. The longer it runs, the more
 * chances it has, and the fewer it needs. Where young threads go first, few points find more: an older one stops in the middle of
 * something, and the youngest runs to its end.
 */
public final class AccessRate {
    /** In plain memory, the first accesses are all points, as short threads make few: there are 4 before every other one is. */
    private static final int PLAIN_START = 16;
    private final SwitchRates rates;
    private final boolean grows;

    /** As many on average as the rates say: at once, or when the thread has run for a while. */
    AccessRate(SwitchRates rates, boolean grows) {
        this.rates = rates;
        this.grows = grows;
    }

    /** How many accesses a loop has made from one point to the next, if {@code granted} lay between them. */
    public int weight(int granted) {
        return rates.accesses() == 0 ? Math.max(1, granted) : granted;
    }

    /**
     * The accesses until the next point: each is as likely to be one.
     *
     * @param points how many points the thread has had
     * @param drawn  64 random bits
     */
    public int next(long points, long drawn) {
        long mean = grows ? Math.min(rates.accesses(), grown(points)) : rates.accesses();
        return exponential(mean, drawn);
    }

    /** Turns 64 random bits into an exponentially distributed number with this mean. */
    static int exponential(long mean, long random) {
        double unit = (random >>> 11) * 0x1.0p-53;
        return (int) (-Math.log(1 - unit) * mean);
    }

    private long grown(long points) {
        return rates.plain() ? points * points / PLAIN_START : points;
    }
}

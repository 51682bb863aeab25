package dev.detsim.core.schedule;

import dev.detsim.core.random.Draws;
import java.util.stream.LongStream;

/** The random choices for the long outages of one period of faults. Times are in virtual nanoseconds. */
public final class OutageTimes {
    private static final double SHARE_OF_SEEDS = 0.5;
    /** The share of the outages that end just before or after one of the program's timers. */
    private static final double SHARE_AT_TIMERS = 0.25;
    private static final long NEAREST_TO_TIMER = 100_000;
    private static final long FARTHEST_FROM_TIMER = 1_000_000_000;

    private final Draws draws;
    private final boolean hasAny;

    /** The duration of an outage, and whether it ends just before or after a timer. */
    public record Length(long nanos, boolean endsAtTimer) {
    }

    /** Creates the choices of a random stream. */
    public OutageTimes(Draws draws) {
        this.draws = draws;
        hasAny = draws.chance(SHARE_OF_SEEDS);
    }

    /** Returns whether this seed has long outages. */
    public boolean hasAny() {
        return hasAny;
    }

    /** Chooses the time until the next outage. */
    public long gap(long most) {
        return (long) (draws.unit() * most);
    }

    /** Chooses a duration, given the times until the program's timers expire. Each order of magnitude is equally likely. */
    public Length length(long least, long most, LongStream timers) {
        long[] usable = timers.filter(left -> left > least && left < most).toArray();
        if (!draws.chance(SHARE_AT_TIMERS) || usable.length == 0) {
            return new Length(logUniform(least, most), false);
        }
        long distance = logUniform(NEAREST_TO_TIMER, FARTHEST_FROM_TIMER);
        long nearTimer = usable[draws.below(usable.length)] + (draws.chance(0.5) ? distance : -distance);
        return new Length(Math.clamp(nearTimer, least, most), true);
    }

    private long logUniform(long least, long most) {
        return (long) draws.logUniform((double) least, (double) most);
    }
}

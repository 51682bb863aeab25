package dev.detsim.core.schedule;

import dev.detsim.core.time.Clock;
import java.util.function.LongSupplier;

/**
 * Slows down the simulated processor during a stress test that runs for a given time, not for a number of iterations. At normal speed, each
 * virtual second of such a test would cost many real ones. The rules apply only while the world has not been idle for a long time.
 */
public final class TimedLoops {
    /** The number of clock reads without idle time that take their normal time. */
    private static final int FREE_READS = 100_000;
    private static final long NANOS_PER_READ = 10_000;
    /** The number of scheduling points without idle time that take their normal time. */
    private static final int FREE_POINTS = 1_000_000;
    private static final long NANOS_PER_POINT = 5_000;
    /** The number of points between two searches for the next sleep to end. A search visits all threads. */
    private static final int SEARCH_INTERVAL = 256;

    private final boolean isEnabled;
    private long reads;
    private long points;
    private long sleepEnd;

    TimedLoops(boolean isEnabled) {
        this.isEnabled = isEnabled;
    }

    /** Notes that no thread can run until the next timer. */
    public void idle() {
        reads = 0;
        points = 0;
        sleepEnd = 0;
    }

    /** Counts a read of the clock, and lets time pass if threads keep checking it. */
    public void read(Clock clock) {
        if (++reads > FREE_READS && isEnabled) {
            clock.passUpToTimer(NANOS_PER_READ);
        }
    }

    /**
     * Counts a scheduling point, and lets time pass if a sleeping thread may be about to stop the others.
     *
     * @param nextSleepEnd returns the virtual time at which the next timed wait ends if that wait is a sleep, and otherwise 0
     */
    public void point(Clock clock, LongSupplier nextSleepEnd) {
        if (++points < FREE_POINTS || !isEnabled) {
            return;
        }
        if (points % SEARCH_INTERVAL == 0) {
            sleepEnd = nextSleepEnd.getAsLong();
        }
        if (clock.now() < sleepEnd) {
            clock.passUpToTimer(NANOS_PER_POINT);
        }
    }
}

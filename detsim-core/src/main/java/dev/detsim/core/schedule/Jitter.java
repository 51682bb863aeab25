package dev.detsim.core.schedule;

import dev.detsim.core.random.Draws;
import java.util.List;

/**
 * Injects delays at random times, as an operating system or a garbage collector does. The first delays come close together, so that short
 * runs have some. Later ones are spaced in time as well as in scheduling points, so that a hot loop has no more of them than other code.
 */
public final class Jitter {
    /** The mean number of scheduling points between two delays. A run uses one of these. */
    private static final List<Integer> DISTANCES = List.of(8, 32, 128, 512);
    /** The mean time between two delays grows to this many nanoseconds for each of those points. */
    private static final int NANOS_PER_POINT = 250_000;
    /** With {@code Delays.ALWAYS}, one of this many delays pauses a whole process. */
    private static final int PAUSE_RARITY = 256;
    /** The shortest pause of a process. */
    private static final long SHORTEST_PAUSE_NANOS = 65_536_000;
    /** The longest pause is the shortest one doubled this many times, 4 s. */
    private static final int PAUSE_DOUBLINGS = 6;

    private final Draws draws;
    private final DelayBudget budget;
    private final boolean pausesProcesses;
    private final int longestDistance;
    private int distance;
    private int interval;
    private long pointsLeft = Long.MAX_VALUE;
    private long notBefore;
    private final boolean isEnabled;

    /** A delay of this many nanoseconds, of one thread or of its whole process. */
    public record Pause(long nanos, boolean withProcess) {
    }

    Jitter(long key, DelayBudget budget, boolean isEnabled, boolean pausesProcesses) {
        draws = new Draws(key, "jitter");
        this.budget = budget;
        this.isEnabled = isEnabled;
        this.pausesProcesses = pausesProcesses;
        longestDistance = SearchStrategy.oneOf(DISTANCES, draws);
        restart(0);
    }

    /** Makes the next delays come as soon as those at the start of a run. */
    void restart(long now) {
        distance = DISTANCES.getFirst() / 2;
        interval = 0;
        if (isEnabled) {
            planNext(now);
        }
    }

    /** Counts a scheduling point. */
    public void countPoint() {
        pointsLeft--;
    }

    /** Returns whether the thread at the latest scheduling point is delayed. */
    public boolean isDue(long now) {
        return pointsLeft < 0 && now >= notBefore;
    }

    /** Returns the delay that is due for this thread. */
    public Pause take(ThreadState thread, long now) {
        planNext(now);
        if (pausesProcesses && draws.below(PAUSE_RARITY) == 0) {
            long least = SHORTEST_PAUSE_NANOS << draws.below(PAUSE_DOUBLINGS);
            return new Pause(draws.between(least, 2 * least), true);
        }
        long nanos = DelayBudget.forThread(thread, DelayBudget.randomDuration(draws));
        return new Pause(Math.max(1, budget.spendPart(now, nanos)), false);
    }

    private void planNext(long now) {
        distance = Math.min(longestDistance, 2 * distance);
        pointsLeft = draws.below(2 * distance);
        notBefore = now + draws.below(2 * interval + 1);
        interval = Math.min(longestDistance * NANOS_PER_POINT, Math.max(distance, 2 * interval));
    }
}

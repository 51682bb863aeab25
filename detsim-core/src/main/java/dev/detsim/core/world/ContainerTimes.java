package dev.detsim.core.world;

import dev.detsim.core.random.Draws;

/**
 * The virtual time between the set-up of a container and the next test method. A real set-up takes seconds, in which background threads
 * finish their work, such as filling a connection pool. A simulated one takes almost no time, so most seeds add a pause.
 */
final class ContainerTimes {
    private static final double SHARE_WITHOUT_PAUSE = 0.2;
    private static final long SHORTEST_NANOS = 500_000_000;
    private static final long LONGEST_NANOS = 2_000_000_000;

    private final Draws draws;
    private final boolean alwaysPauses;

    ContainerTimes(long key, boolean alwaysPauses) {
        draws = new Draws(key, "pauses after containers");
        this.alwaysPauses = alwaysPauses;
    }

    /** Returns the length of the next pause in nanoseconds. */
    long nextPause() {
        return alwaysPauses || !draws.chance(SHARE_WITHOUT_PAUSE) ? draws.between(SHORTEST_NANOS, LONGEST_NANOS) : 0;
    }
}

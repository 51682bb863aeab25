package dev.detsim.postgres.server;

import java.util.random.RandomGenerator;

/**
 * Where a backend lets others run in its next step, although it does not have to wait. The pause is shorter than a round trip on the
 * simulated network. The session's thread passes scheduling points meanwhile, so the scheduler's injected delays can prolong it.
 *
 * @param checks for {@link Point#INSIDE}, the number of the interrupt check
 * @param micros the length of the pause
 */
public record Preemption(Point point, int checks, int micros) {
    private static final int LONGEST_MICROS = 1000;
    /** The latest check is 2 to this power. Each order of magnitude is equally likely, because statements have any number of rows. */
    private static final int DOUBLINGS = 12;
    private static final Point[] POINTS = Point.values();

    /** The places in a statement, in the order of {@code lockstep.h}. */
    enum Point {
        NOWHERE, AFTER_SNAPSHOT, INSIDE, BEFORE_COMMIT
    }

    /** Chooses the preemption of one step. */
    public static Preemption choose(RandomGenerator random) {
        return new Preemption(POINTS[random.nextInt(POINTS.length)],
                1 + random.nextInt(2 << random.nextInt(DOUBLINGS)), 1 + random.nextInt(LONGEST_MICROS));
    }
}

package dev.detsim.core.schedule;

import dev.detsim.Delays;
import dev.detsim.core.random.Draws;
import java.util.Collections;
import java.util.Iterator;

/**
 * When threads are held up, as real ones are by the operating system, a page fault or the collector. A seed is calm, or draws how
 * often that happens; most hold-ups take microseconds, some many milliseconds. The first ones come soon, so that short runs have some.
 * Time bounds their number, as it does on a real machine: a loop has no more of them if it comes to a million scheduling points.
 */
final class DrawnHoldUps implements Iterator<ComingHoldUp> {
    private static final int LEAST_NANOS = 16_000;
    /** The longest take between 16 ms and twice as much. */
    private static final int DOUBLINGS = 11;
    /** Of the seeds that are not calm, the wildest have one in about 8 points and 2 ms, the others 4, 16 or 64 times fewer. */
    private static final int FEWEST_POINTS = 8;
    private static final int RATES = 4;
    private static final int PAUSE_FOR_POINT = 250_000;
    private static final int FIRST_PAUSE = 1_000;
    /** Where threads are always held up, one in so many hold-ups is that of a whole process, */
    private static final int PROCESSES = 256;
    /** which takes longer, */
    private static final int LEAST_OF_PROCESS = 64_000_000;
    /** up to 4 s. */
    private static final int DOUBLINGS_OF_PROCESS = 6;
    private final Draws draws;
    private final boolean holdsProcesses;
    private final int most;
    /** On average as many points lie before the next one. */
    private int points = FEWEST_POINTS / 2;
    /** And on average as much time. */
    private int pause;

    private DrawnHoldUps(Draws draws, boolean holdsProcesses) {
        this.draws = draws;
        this.holdsProcesses = holdsProcesses;
        most = FEWEST_POINTS << 2 * draws.below(RATES);
    }

    /** Those of a seed. */
    static Iterator<ComingHoldUp> of(long seed, Delays often) {
        Draws draws = new Draws(seed, "hold-ups");
        boolean isCalm = draws.below(2) == 0;
        return switch (often) {
            case NONE -> Collections.emptyIterator();
            case RANDOM -> isCalm ? Collections.emptyIterator() : new DrawnHoldUps(draws, false);
            case ALWAYS -> new DrawnHoldUps(draws, true);
        };
    }

    /** Makes the next delays come as soon as those at the start of a run. */
    void restart() {
        points = FEWEST_POINTS / 2;
        pause = 0;
    }

    /** True: a seed that is not calm never becomes so. */
    @Override
    public boolean hasNext() {
        return true;
    }

    @Override
    public ComingHoldUp next() {
        points = Math.min(most, 2 * points);
        long after = draws.below(2 * points);
        long since = draws.below(2 * pause + 1);
        pause = Math.min(most * PAUSE_FOR_POINT, Math.max(FIRST_PAUSE, 2 * pause));
        boolean withProcess = holdsProcesses && draws.below(PROCESSES) == 0;
        long least = withProcess ? (long) LEAST_OF_PROCESS << draws.below(DOUBLINGS_OF_PROCESS)
                : (long) LEAST_NANOS << draws.below(DOUBLINGS);
        return new ComingHoldUp(after, since, draws.between(least, 2 * least), withProcess);
    }
}

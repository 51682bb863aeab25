package dev.detsim.runner.phase;

import dev.detsim.core.trace.CounterNames;
import dev.detsim.RunResult;
import java.util.BitSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Chooses the seeds for the race detector. Each next seed is the one whose threads have switched in the most ways that no earlier choice has. The
 * choice continues while the detector sees threads share memory in new ways. It depends only on the runs, and not on their speed.
 */
final class RaceSeeds {
    /** Only the first seeds of a sweep are candidates. */
    private static final int CANDIDATES = 200;
    /** Nearly all races show in any run, so a test gets another seed for each so many. */
    private static final int SWEPT_PER_SEED = 20;
    private static final int MOST = 8;
    /** The limit if races fail the test. */
    private static final int MOST_IF_REQUESTED = 32;
    /** The number of seeds in a row that must show nothing new if races fail the test. Otherwise, one is enough. */
    private static final int PATIENCE_IF_REQUESTED = 4;

    private final boolean isRequested;
    private final Map<Long, BitSet> candidates = new TreeMap<>();
    private final BitSet switches = new BitSet();
    private final BitSet sharing = new BitSet();
    private int swept;
    private int examined;
    private int withoutNews;

    RaceSeeds(boolean isRequested) {
        this.isRequested = isRequested;
    }

    /** Adds a run of the sweep. */
    void addSwept(RunResult run) {
        if (swept++ < CANDIDATES && run.passed() && !run.counters().containsKey(CounterNames.CUT_OFF)) {
            candidates.put(run.seed(), run.recording().folds().outline().switches());
        }
    }

    /** Adds a run of the detector. */
    void addExamined(RunResult run) {
        if (candidates.remove(run.seed()) instanceof BitSet own) {
            switches.or(own);
        }
        int known = sharing.cardinality();
        run.recording().evidence().sharing().forEach(sharing::set);
        withoutNews = examined++ > 0 && sharing.cardinality() == known ? withoutNews + 1 : 0;
    }

    /** Returns whether a sweep of so many seeds gets another one even if its time is over. */
    boolean isBelowMinimum(int planned) {
        return examined < (planned < SWEPT_PER_SEED ? 1 : 2);
    }

    /** Returns the next seed, or empty if the search is complete. */
    OptionalLong next(int planned) {
        int limit = isRequested ? MOST_IF_REQUESTED : Math.min(MOST, 1 + swept / SWEPT_PER_SEED);
        if (!isBelowMinimum(planned)
                && (examined >= limit || withoutNews >= (isRequested ? PATIENCE_IF_REQUESTED : 1))) {
            return OptionalLong.empty();
        }
        OptionalLong best = OptionalLong.empty();
        int most = -1;
        for (var candidate : candidates.entrySet()) {
            var unseen = (BitSet) candidate.getValue().clone();
            unseen.andNot(switches);
            if (unseen.cardinality() > most) {
                most = unseen.cardinality();
                best = OptionalLong.of(candidate.getKey());
            }
        }
        return best;
    }
}

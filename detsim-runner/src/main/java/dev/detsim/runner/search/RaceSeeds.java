package dev.detsim.runner.search;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Chooses the seeds for the race detector. Each next seed is the one whose threads have switched in the most ways that no earlier choice has. The
 * choice continues while the detector sees threads share memory in new ways. It depends only on the runs, and not on their speed.
 */
final class RaceSeeds {
    /** Only the first seeds of a sweep are candidates. */
    private static final int CANDIDATES = 200;
    /** Nearly all races show in any run, so only a sweep of at least this many seeds gets a second one. */
    private static final int MANY_SEEDS = 20;
    /** A run of the detector costs about two of the sweep, so it gets one seed for each so many. */
    private static final int SWEPT_PER_SEED = 14;
    /** The maximum number of seeds, by default and if races fail the test. */
    private static final int MOST = 8;
    private static final int MOST_IF_REQUESTED = 32;
    /** The number of seeds in a row that end the search if they show nothing new. A lock often orders two accesses in most seeds. */
    private static final int PATIENCE = 4;
    private static final int PATIENCE_IF_REQUESTED = 12;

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

    /** Adds a passing seed of the sweep, with the hash codes of its thread switches. */
    void addSwept(long seed, Supplier<BitSet> ownSwitches) {
        if (swept++ < CANDIDATES) {
            candidates.put(seed, ownSwitches.get());
        }
    }

    /** Adds a seed that the detector has run, with the hash codes of the pairs of lines that have shared memory. */
    void addExamined(long seed, List<Integer> ownSharing) {
        BitSet own = candidates.remove(seed);
        if (own != null) {
            switches.or(own);
        }
        int known = sharing.cardinality();
        ownSharing.forEach(sharing::set);
        withoutNews = examined++ > 0 && sharing.cardinality() == known ? withoutNews + 1 : 0;
    }

    /** Returns whether a sweep of so many seeds gets another one even if its time is over. */
    boolean isBelowMinimum(int planned) {
        return examined < (planned < MANY_SEEDS ? 1 : 2);
    }

    /** Returns whether a sweep of so many seeds gets no other seed than its first. */
    boolean takesOnlyFirst(int planned) {
        return !isRequested && planned < SWEPT_PER_SEED;
    }

    /** Returns the next seed, or empty if the search is complete. */
    OptionalLong next(int planned) {
        int limit = isRequested ? MOST_IF_REQUESTED : Math.min(MOST, 1 + swept / SWEPT_PER_SEED);
        int patience = isRequested ? PATIENCE_IF_REQUESTED : sharing.isEmpty() ? 1 : PATIENCE;
        if (!isBelowMinimum(planned) && (examined >= limit || withoutNews >= patience)) {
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

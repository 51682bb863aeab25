package dev.detsim.runner.search;

import dev.detsim.RunResult;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Chooses the seeds for the race detector. Each next seed is the one whose threads have switched in the most ways that no earlier choice has. The
 * choice continues while the detector sees threads share memory in new ways, and while the {@link RaceBudget} lasts, unless races fail the
 * test. It depends only on the runs, and not on their speed or on the number of cores.
 */
final class RaceSeeds {
    /** Only the first seeds of a sweep are candidates. */
    private static final int CANDIDATES = 200;
    /** Nearly all races show in any run, so only a sweep of at least this many seeds gets a second one. */
    private static final int MANY_SEEDS = 20;
    /** From this number of seeds, a first seed that exceeds the budget is replaced. */
    private static final int LONG_SWEEP = 100;
    /** However cheap they are, the detector gets only one seed for each so many of the sweep. */
    private static final int SWEPT_PER_SEED = 14;
    /** The maximum number of seeds, by default and if races fail the test. */
    private static final int MOST = 8;
    private static final int MOST_IF_REQUESTED = 32;
    /** The number of seeds in a row that end the search if they show nothing new. A lock often orders two accesses in most seeds. */
    private static final int PATIENCE = 4;
    private static final int PATIENCE_IF_REQUESTED = 12;

    private final boolean isRequested;
    private final RaceBudget budget;
    private final Map<Long, Candidate> candidates = new TreeMap<>();
    private final BitSet switches = new BitSet();
    private final BitSet sharing = new BitSet();
    private int swept;
    private int examined;
    private int withoutNews;
    private boolean isCutShort;

    /** A seed with its {@linkplain RaceBudget#sizeOf size}, and the hash codes of its thread switches. */
    private record Candidate(long seed, long size, BitSet switches) {
    }

    RaceSeeds(boolean isRequested, RaceBudget budget) {
        this.isRequested = isRequested;
        this.budget = budget;
    }

    /** Adds a run of the sweep, with the hash codes of its thread switches. */
    void addSwept(RunResult run, Supplier<BitSet> ownSwitches) {
        budget.addSwept(run);
        if (run.passed() && swept++ < CANDIDATES) {
            candidates.put(run.seed(), new Candidate(run.seed(), RaceBudget.sizeOf(run), ownSwitches.get()));
        }
    }

    /** Adds a run of the detector, with the hash codes of the pairs of lines that have shared memory. */
    void addExamined(RunResult run, List<Integer> ownSharing) {
        budget.addExamined(run);
        Candidate own = candidates.remove(run.seed());
        if (own != null) {
            switches.or(own.switches);
        }
        int known = sharing.cardinality();
        ownSharing.forEach(sharing::set);
        withoutNews = examined++ > 0 && sharing.cardinality() == known ? withoutNews + 1 : 0;
    }

    /** Returns the number of further seeds that a sweep of so many seeds gets even if its time is over. */
    int belowMinimum(int planned) {
        return Math.max(0, (planned < MANY_SEEDS ? 1 : 2) - examined);
    }

    /** Returns whether a sweep of so many seeds gets no other seed than its first. */
    boolean takesOnlyFirst(int planned) {
        return !isRequested && planned < SWEPT_PER_SEED;
    }

    /** Returns the seed to start with: this one, or one of the shortest quarter if it exceeds the budget of a long sweep. */
    long insteadOf(long first) {
        Candidate own = candidates.get(first);
        if (isRequested || swept < LONG_SWEEP || own == null || budget.estimate(own.size) <= budget.remaining()) {
            return first;
        }
        long quartile = candidates.values().stream().map(Candidate::size).sorted().toList().get(candidates.size() / 4);
        return own.size <= quartile ? first : best(switches, other -> other.size <= quartile).orElseThrow().seed;
    }

    /** Returns as many further seeds as are needed whatever they show, so that they can run at once. There are none if the search is complete. */
    List<Long> next(int planned) {
        int patience = isRequested ? PATIENCE_IF_REQUESTED : sharing.isEmpty() ? 1 : PATIENCE;
        int wanted = Math.max(belowMinimum(planned), Math.min(limit() - examined, patience - withoutNews));
        var seen = (BitSet) switches.clone();
        var chosen = new ArrayList<Long>();
        long remaining = isRequested ? Long.MAX_VALUE : budget.remaining();
        while (chosen.size() < wanted) {
            long left = remaining;
            var next = best(seen, other -> !chosen.contains(other.seed) && budget.estimate(other.size) <= left);
            if (next.isEmpty()) {
                break;
            }
            chosen.add(next.get().seed);
            seen.or(next.get().switches);
            remaining -= budget.estimate(next.get().size);
        }
        isCutShort = chosen.size() < Math.min(wanted, candidates.size());
        return chosen;
    }

    private int limit() {
        return isRequested ? MOST_IF_REQUESTED : Math.min(MOST, 1 + swept / SWEPT_PER_SEED);
    }

    /** Returns the number of seeds that the detector has run. */
    int examined() {
        return examined;
    }

    /** Returns whether the budget has kept a seed out of the latest choice. */
    boolean isCutShort() {
        return isCutShort;
    }

    /** Returns the first allowed candidate with the most thread switches that have not been seen. */
    private Optional<Candidate> best(BitSet seen, Predicate<Candidate> isAllowed) {
        Optional<Candidate> best = Optional.empty();
        int most = -1;
        for (var candidate : candidates.values()) {
            var unseen = (BitSet) candidate.switches.clone();
            unseen.andNot(seen);
            if (unseen.cardinality() > most && isAllowed.test(candidate)) {
                most = unseen.cardinality();
                best = Optional.of(candidate);
            }
        }
        return best;
    }
}

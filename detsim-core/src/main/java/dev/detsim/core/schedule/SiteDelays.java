package dev.detsim.core.schedule;

import dev.detsim.core.random.Draws;
import dev.detsim.core.time.Clock;
import dev.detsim.core.trace.SiteCoverage;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * Chooses delays by code site, so that a line that runs once is searched as well as a line that runs all the time. The n-th visit to a site
 * is delayed with probability p/n. A site with one visit thus has the probability p, and one with a million visits gets only 14 p delays.
 * Nothing is learned from other runs, so the seed alone decides.
 */
public final class SiteDelays {
    /** A run's p is one over one of these. */
    private static final List<Integer> RARITIES = List.of(4, 16, 64);
    /** Long delays are this many times as rare, because the budget allows only a few. */
    private static final int LONG_DELAY_RARITY_FACTOR = 2;
    /** In lockstep, p is one over this. */
    private static final int LOCKSTEP_RARITY = 2;
    /** One of this many runs lets no delays overlap, except in lockstep. */
    private static final int ONE_AT_A_TIME_RARITY = 2;
    /** A long delay outlasts one timer, and each further timer with a probability of one over this. */
    private static final int NEXT_TIMER_RARITY = 4;
    /** The nanoseconds by which a long delay outlasts a timer, so that the thread of that timer can wake up and look. */
    private static final long HEAD_START = 500_000;
    /** In lockstep, the number of points that a thread passes after a delay before it can be delayed again. */
    static final int LOCKSTEP_TURN = 4;

    private final long runKey;
    private final SearchStrategy strategy;
    private final boolean chooses;
    private final DelayBudget budget;
    private final AccessRate accesses;
    private final Map<String, SiteTable> tables = new TreeMap<>();
    /** The key of the current episode's choices. */
    private long key;
    /** The probability p in units of 2<sup>-32</sup>. */
    private long threshold;
    /** Whether a delay must wait for the previous one to end. A race needs one thread to run, so two delays can cancel each other out. */
    private boolean isOneAtATime;
    private long lockstepNanos;

    /** Creates the delays of a run. {@code mayChoose} tells whether its plan leaves them to the seed. */
    SiteDelays(long key, SearchStrategy strategy, boolean mayChoose, DelayBudget budget, AccessRate accesses) {
        runKey = key;
        this.accesses = accesses;
        this.strategy = strategy;
        this.budget = budget;
        chooses = mayChoose && strategy.delaysBySite();
        choose(key);
    }

    private void choose(long newKey) {
        key = newKey;
        var draws = new Draws(key, "delays by site");
        boolean isLockstep = strategy == SearchStrategy.LOCKSTEP;
        int rarity = SearchStrategy.oneOf(RARITIES, draws)
                * (strategy == SearchStrategy.LONG_DELAYS ? LONG_DELAY_RARITY_FACTOR : 1);
        threshold = (1L << Integer.SIZE) / (isLockstep ? LOCKSTEP_RARITY : rarity);
        isOneAtATime = !isLockstep && draws.below(ONE_AT_A_TIME_RARITY) == 0;
        lockstepNanos = DelayBudget.randomDuration(draws);
    }

    /** Makes the choices of an episode, as if it were a run of its own. Each thread then needs a new {@linkplain #visitsOf tracker}. */
    public void startEpisode(int episode) {
        choose(Draws.key(runKey, "episode " + episode));
        tables.forEach((node, table) -> table.startEpisode(Draws.key(key, node)));
    }

    /** Returns whether the seed chooses any delays by site. Otherwise, visits need not be counted. */
    public boolean areAny() {
        return chooses;
    }

    /** Returns the tracker for a new thread. */
    public SiteVisits visitsOf(ThreadState thread) {
        SiteTable table = tables.computeIfAbsent(thread.process.host,
                node -> new SiteTable(Draws.key(key, node)));
        return new SiteVisits(table, threshold, thread, accesses.isCoarse());
    }

    /**
     * Returns the nanoseconds by which the seed delays the current visit, or 0. A delay during which nothing else would happen is
     * skipped, because it would only shift the time.
     */
    public long chosen(SiteVisits visits, Clock clock, BooleanSupplier isAnotherReady) {
        long now = clock.now();
        long nanos = visits.takeDue() && !(isOneAtATime && budget.isDelaying(now)) ? duration(visits) : 0;
        if (nanos == 0 || !isAnotherReady.getAsBoolean()
                && !clock.isTimerDueWithin(isLong(visits) ? budget.available(now) : nanos)) {
            return 0;
        }
        visits.thread.delayedAt = visits.thread.position();
        return budget.spendPart(now, DelayBudget.forThread(visits.thread, nanos));
    }

    private long duration(SiteVisits visits) {
        if (strategy == SearchStrategy.LOCKSTEP) {
            boolean hasItsTurn = visits.thread.position() - visits.thread.delayedAt <= LOCKSTEP_TURN;
            return visits.number() > 1 || hasItsTurn ? 0 : lockstepNanos;
        }
        // The budget of a long delay is better spent on its extension.
        return isLong(visits) ? DelayBudget.SHORTEST : DelayBudget.randomDuration(new Draws(visits.key() ^ key));
    }

    /** Returns the nanoseconds by which a chosen delay that has outlasted {@code timers} timers continues, to outlast the next one; or 0. */
    public long extension(SiteVisits visits, Clock clock, int timers) {
        boolean continues =
                isLong(visits) && (timers == 0 || new Draws(visits.key() + timers).below(NEXT_TIMER_RARITY) == 0);
        return continues && clock.isTimerDueWithin(budget.available(clock.now()) - HEAD_START)
                ? budget.spend(clock.now(), clock.untilTimer() + HEAD_START) : 0;
    }

    /** The test's thread gets no long delays because it is the one that polls, and nodes get none because tests wait for them with a sleep. */
    private boolean isLong(SiteVisits visits) {
        return strategy == SearchStrategy.LONG_DELAYS && visits.thread.process.isOfTest && visits.thread.number > 0;
    }

    /** Returns the run's strategy, and the instructions that it has reached and delayed if that strategy searches by site. */
    public SiteCoverage coverage() {
        return new SiteCoverage(points(false), points(true),
                strategy.displayName() + (accesses.isCoarse() ? ", coarse" : ""));
    }

    private List<Integer> points(boolean onlyDelayed) {
        return chooses
                ? tables.values().stream().flatMapToInt(table -> table.points(onlyDelayed)).distinct().boxed().toList()
                : List.of();
    }
}

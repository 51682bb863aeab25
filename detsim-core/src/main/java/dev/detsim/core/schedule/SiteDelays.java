package dev.detsim.core.schedule;

import dev.detsim.Delays;
import dev.detsim.core.plan.HoldUp;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.plan.ThreadPlan;
import dev.detsim.core.plan.Visit;
import dev.detsim.core.random.Draws;
import dev.detsim.core.time.Clock;
import dev.detsim.core.trace.SiteCoverage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Injects delays by code site, so that a line that runs once is searched as well as a line that runs all the time. The n-th visit to a site
 * is delayed with probability p/n. A site with one visit thus has the probability p, and one with a million visits gets only 14 p delays.
 * Nothing is learned from other runs, so the seed alone decides.
 */
public final class SiteDelays {
    /** The share of the seeds that use this search, among those that do not prefer young threads. */
    private static final double SEEDS = 0.6;
    /** The share of the same seeds in which a delay can also outlast timers, so that a polling thread sees half-finished work. */
    private static final double LONG_SEEDS = 0.3;
    /** A long delay outlasts one timer, and each further one up to this number with probability 2/3. */
    private static final int MOST_TIMERS = 4;
    /** A seed's p is 1/4, 1/16 or 1/64. */
    private static final int PROBABILITIES = 3;
    private static final long SHORTEST = 16_000;
    private static final int DOUBLINGS = 11;
    /** Tests usually poll every 10 to 100 ms. */
    private static final long LONGEST_POLL = 256_000_000;
    /**
     * The total delay of a thread, in nanoseconds, after which its delays become short until it has had as much time to run. Otherwise, a
     * server with thousands of sites in its start-up code would take minutes to start.
     */
    private static final long ALLOWANCE = 40_000_000;
    private static final long LONG_ALLOWANCE = 2_000_000_000;

    private final long runKey;
    /** Whether the plan leaves the delays to the seed. */
    private final boolean mayChoose;
    private final boolean isVariant;
    private final boolean outlastsTimers;
    /** The key of the current episode's choices. */
    private long key;
    /** The probability p in units of 2<sup>-32</sup>, or 0 if the seed chooses no delays in this episode. */
    private long threshold;
    private Victims victims = Victims.ALL;
    private boolean hasSearched;
    private final Map<String, SiteTable> tables = new TreeMap<>();
    private final Map<String, Map<Integer, List<HoldUp>>> listed = new TreeMap<>();
    /** The process of the test body, which has the first thread. */
    private @Nullable ProcessState test;

    /** Which threads a seed delays. A race shows when one thread stands still and another does not, so delays can cancel each other out. */
    private enum Victims {
        ALL, NOT_THE_TEST, ONE_AT_A_TIME
    }

    /** Creates the delays of a plan. A variant of the schedule that leaves the delays to the seed always searches by site. */
    SiteDelays(RunPlan plan, long key, boolean prefersYoung) {
        runKey = key;
        ThreadPlan threads = plan.threads();
        // Listing the delays or changing the variant must not change the speed of busy threads, so this comes from the seed alone.
        double mode = new Draws(plan.key(), "search by site").unit();
        boolean isAllowed = plan.settings().hasFormat3() && threads.often() != Delays.NONE;
        mayChoose = isAllowed && threads.holdUps().isEmpty();
        isVariant = threads.variant() > 0;
        outlastsTimers = isAllowed && mode < LONG_SEEDS;
        choose(key, mode < SEEDS && !prefersYoung);
        for (HoldUp delay : threads.holdUps().orElse(List.of())) {
            delay.visit().ifPresent(visit -> list(delay, visit.site()));
        }
    }

    private void choose(long newKey, boolean searches) {
        key = newKey;
        Draws draws = new Draws(key, "delays by site");
        victims = Victims.values()[draws.below(Victims.values().length)];
        threshold = mayChoose && (searches || isVariant) ? 1L << 30 - 2 * draws.below(PROBABILITIES) : 0;
        hasSearched |= threshold > 0;
    }

    /** Makes the choices of an episode, as if it were a run of its own. Each thread then needs a new {@linkplain #visitsOf tracker}. */
    public void startEpisode(int episode) {
        long episodeKey = Draws.key(runKey, "episode " + episode);
        choose(episodeKey, new Draws(episodeKey, "search by site").chance(SEEDS));
        tables.forEach((node, table) -> table.startEpisode(Draws.key(key, node)));
    }

    private void list(HoldUp delay, int site) {
        SiteTable table = table(delay.who());
        table.setListed(table.slot(site, 0));
        listed.computeIfAbsent(delay.who(), _ -> new TreeMap<>()).computeIfAbsent(site, _ -> new ArrayList<>())
                .add(delay);
    }

    private SiteTable table(String node) {
        return tables.computeIfAbsent(node, _ -> new SiteTable(Draws.key(key, node)));
    }

    /** Returns whether the plan lists or the seed chooses any delays by site. Otherwise, visits need not be counted. */
    public boolean areAny() {
        return threshold > 0 || !listed.isEmpty();
    }

    /** Returns whether this seed is one that looks for races with threads that poll. */
    boolean outlastsTimers() {
        return outlastsTimers;
    }

    /** Returns the tracker for a new thread. */
    public SiteVisits visitsOf(ThreadState thread) {
        if (test == null) {
            test = thread.process;
        }
        boolean isSpared = victims == Victims.NOT_THE_TEST && thread.number == 0;
        SiteVisits visits = new SiteVisits(table(thread.process.host), isSpared ? 0 : threshold);
        // Nodes are spared, because cluster tests often sleep for a moment to let one start.
        visits.outlastsTimers = outlastsTimers && thread.process == test;
        visits.allowance = fullAllowance(visits);
        return visits;
    }

    private static long fullAllowance(SiteVisits visits) {
        return visits.outlastsTimers ? LONG_ALLOWANCE : ALLOWANCE;
    }

    /** Returns the delays that the plan lists for the current visit of a thread on this node. */
    public List<HoldUp> listedAt(String node, SiteVisits visits) {
        if (!visits.isListed()) {
            return List.of();
        }
        Visit now = visits.current();
        return listed.getOrDefault(node, Map.of()).getOrDefault(now.site(), List.of()).stream()
                .filter(delay -> delay.visit().orElseThrow().includes(now.number())).toList();
    }

    /**
     * Returns the nanoseconds by which the seed delays the current visit, or 0. A delay during which nothing else would happen is
     * skipped, because it would only shift the time.
     */
    public long chosen(SiteVisits visits, Clock clock, BooleanSupplier isAnotherReady) {
        if (!visits.isChosen() || victims == Victims.ONE_AT_A_TIME && clock.now() < visits.table.delayedUntil) {
            return 0;
        }
        Draws draws = new Draws(visits.key() ^ key);
        long least = SHORTEST << draws.below(DOUBLINGS);
        long nanos = Math.clamp(allowance(visits, clock) / 2, SHORTEST, draws.between(least, 2 * least));
        boolean matters =
                isAnotherReady.getAsBoolean() || clock.isTimerDueWithin(isLong(visits) ? LONGEST_POLL : nanos);
        return matters ? spend(visits, clock, nanos) : 0;
    }

    /** Returns the nanoseconds by which a chosen delay that has outlasted {@code timers} timers goes on, to outlast the next one; or 0. */
    public long extension(SiteVisits visits, Clock clock, long nanos, int timers) {
        boolean goesOn = timers == 0 || timers < MOST_TIMERS && new Draws(visits.key() + timers).below(3) > 0;
        return goesOn && isLong(visits) && clock.isTimerDueWithin(Math.min(LONGEST_POLL, allowance(visits, clock)))
                ? spend(visits, clock, clock.untilTimer() + nanos) : 0;
    }

    private static boolean isLong(SiteVisits visits) {
        return visits.outlastsTimers && (Draws.mix(visits.key()) & 1) == 0;
    }

    private long allowance(SiteVisits visits, Clock clock) {
        return Math.min(fullAllowance(visits), visits.allowance + Math.max(0, clock.now() - visits.allowanceAt));
    }

    private long spend(SiteVisits visits, Clock clock, long nanos) {
        visits.allowance = allowance(visits, clock) - nanos;
        visits.allowanceAt = clock.now() + nanos;
        visits.table.delayedUntil = visits.allowanceAt;
        return nanos;
    }

    /** Returns the instructions that the run has reached and delayed, if the seed has searched by site. */
    public SiteCoverage coverage() {
        return hasSearched ? new SiteCoverage(points(false), points(true)) : SiteCoverage.NONE;
    }

    private List<Integer> points(boolean onlyDelayed) {
        return tables.values().stream().flatMapToInt(table -> table.points(onlyDelayed)).distinct().boxed().toList();
    }
}

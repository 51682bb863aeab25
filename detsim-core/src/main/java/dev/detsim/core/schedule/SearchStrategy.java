package dev.detsim.core.schedule;

import dev.detsim.Delays;
import dev.detsim.core.plan.SwitchRates;
import dev.detsim.core.plan.ThreadPlan;
import dev.detsim.core.random.Draws;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** A way to search for concurrency bugs. Each run uses one. All of them preempt threads at random, and most also inject delays. */
public enum SearchStrategy {
    /** Only preempts. */
    RANDOM(1),
    /** Prefers the newest thread, so that one thread of many overtakes the others. */
    YOUNGEST_FIRST(4),
    /** Spreads delays over time; see {@link Jitter}. */
    JITTER(6),
    /** Spreads delays over the code; see {@link SiteDelays}. */
    SITE_DELAYS(2),
    /** Delays threads until timers have fired, so that a thread that polls sees unfinished work. */
    LONG_DELAYS(4),
    /** Delays rarely executed code by one fixed time, so that two such pieces of code take turns. This finds races that need two delays. */
    LOCKSTEP(3);

    // The switch rates of a run come from these values, because bugs differ in how many thread switches they need.
    private static final List<Integer> ACCESSES = List.of(2, 8, 32);
    private static final List<Integer> STARTS = List.of(0, 4, 16);
    private static final List<Integer> OTHERS = List.of(1, 16);
    /** The share of the runs with points in plain memory. */
    private static final double PLAIN_SHARE = 0.25;
    /** One of this many such runs has those points in libraries too. */
    private static final int LIBRARY_RARITY = 2;
    /** Plain accesses are about this many times as frequent as shared ones. */
    private static final int PLAIN_FACTOR = 16;

    /** The number of seeds, out of the sum for all strategies, that use this one. */
    private final int share;

    SearchStrategy(int share) {
        this.share = share;
    }

    /** Returns the strategy of a run. It does not depend on whether the plan lists its delays, so that such a plan repeats its run. */
    static SearchStrategy of(long key, ThreadPlan plan) {
        var allowed = Stream.of(values()).filter(strategy -> strategy.suits(plan))
                .flatMap(strategy -> Stream.generate(() -> strategy).limit(strategy.share)).toList();
        var chosen = oneOf(allowed, new Draws(key, "strategy"));
        return plan.often() == Delays.NONE && chosen.injectsDelays() ? RANDOM : chosen;
    }

    /** A calm schedule has no preemptions, so only delays can make its threads interleave. */
    private boolean suits(ThreadPlan plan) {
        return injectsDelays() || !plan.isCalm();
    }

    private boolean injectsDelays() {
        return this != RANDOM && this != YOUNGEST_FIRST;
    }

    /** Returns whether {@link SiteDelays} chooses its delays. */
    boolean delaysBySite() {
        return injectsDelays() && this != JITTER;
    }

    /** Returns its name in reports, such as {@code site-delays}. */
    public String displayName() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Chooses the switch rates. If the youngest thread goes first, all threads start before any runs, and each stops in mid-work. */
    SwitchRates switchRates(long key) {
        var draws = new Draws(key, "switch rates");
        int others = oneOf(OTHERS, draws);
        if (this == YOUNGEST_FIRST) {
            return new SwitchRates(ACCESSES.getFirst(), STARTS.getFirst(), others);
        }
        boolean isPlain = draws.chance(PLAIN_SHARE);
        return new SwitchRates(oneOf(ACCESSES, draws) * (isPlain ? PLAIN_FACTOR : 1), oneOf(STARTS, draws), others,
                isPlain, isPlain && draws.below(LIBRARY_RARITY) == 0);
    }

    static <T> T oneOf(List<T> values, Draws draws) {
        return values.get(draws.below(values.size()));
    }
}

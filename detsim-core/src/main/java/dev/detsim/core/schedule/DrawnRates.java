package dev.detsim.core.schedule;

import dev.detsim.core.plan.SwitchRates;
import dev.detsim.core.random.Draws;

/** How often each seed switches threads, as bugs differ in how many switches they want. */
final class DrawnRates {
    private static final int[] ACCESSES = {2, 8, 32};
    private static final int[] STARTS = {0, 4, 16};
    private static final int[] OTHERS = {1, 16};
    /** The share of seeds with points in plain memory, of those that do not prefer young threads, */
    private static final double PLAIN = 0.25;
    /** where accesses are that many times as frequent. */
    private static final int PLAIN_ACCESSES = 16;
    /** The share of the seeds with points in plain memory that also have them in libraries. */
    private static final double LIBRARIES = 0.5;

    private DrawnRates() {
    }

    /**
     * Those of a seed. If young threads go first, all are started before, and each is likely to stop once in the middle of its work: then one
     * of a hundred meets another at the only moment that matters.
     */
    static SwitchRates of(long seed, boolean prefersYoung, boolean mayIncludeLibraries) {
        var draws = new Draws(seed, "accesses");
        var drawn = new SwitchRates(one(ACCESSES, draws), one(STARTS, draws), one(OTHERS, draws));
        if (prefersYoung) {
            return new SwitchRates(ACCESSES[0], STARTS[0], drawn.others());
        }
        var plain = new Draws(seed, "plain memory");
        return plain.chance(PLAIN) ? withPlainMemory(drawn, mayIncludeLibraries && plain.chance(LIBRARIES)) : drawn;
    }

    private static SwitchRates withPlainMemory(SwitchRates rates, boolean libraries) {
        return new SwitchRates(rates.accesses() * PLAIN_ACCESSES, rates.starts(), rates.others(), true, libraries);
    }

    private static int one(int[] of, Draws draws) {
        return of[draws.below(of.length)];
    }
}

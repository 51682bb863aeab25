package dev.detsim.core.schedule;

import dev.detsim.Delays;
import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.plan.SwitchRates;
import dev.detsim.core.plan.ThreadPlan;
import dev.detsim.core.random.Draws;

/**
 * The choices that decide when the threads of a run execute.
 *
 * @param strategy chooses the next thread
 * @param pace     chooses the latency of each step
 * @param switches how often threads are preempted
 * @param speeds   the wakeup latency of each node
 * @param accesses chooses the accesses that are scheduling points
 * @param jitter   chooses delays by time
 * @param sites    chooses delays by code site
 * @param budget   limits the chosen delays
 */
public record Schedule(Strategy strategy, Pace pace, SwitchRates switches, NodeSpeeds speeds, AccessRate accesses,
        Jitter jitter, SiteDelays sites, DelayBudget budget) {
    /** Of this many consecutive seeds of a cluster, all but one are {@linkplain #coarsen coarse}. */
    private static final int FINE_PERIOD = 4;

    /** Returns the schedule of a plan. The seed chooses whatever the plan does not list. */
    public static Schedule of(RunPlan plan) {
        ThreadPlan threads = plan.threads();
        long key = threads.variant() == 0 ? plan.key() : Draws.key(plan.key(), "variant " + threads.variant());
        SearchStrategy search = SearchStrategy.of(key, threads);
        boolean prefersYoung = search == SearchStrategy.YOUNGEST_FIRST;
        boolean choosesDelays = threads.holdUps().isEmpty();
        boolean isAlways = threads.often() == Delays.ALWAYS;
        SwitchRates switches = threads.switches()
                .orElseGet(
                        () -> search.switchRates(key).underFaults(choosesCoarse(plan), threads.often() != Delays.NONE));
        var draws = new Draws(key, "schedule");
        var speeds = new NodeSpeeds(threads.speeds(), key);
        var budget = new DelayBudget();
        var accesses = new AccessRate(switches, !prefersYoung);
        var random = new Schedule(new RandomStrategy(switches, draws, new Draws(key, "carriers"), prefersYoung),
                new DrawnPace(draws, speeds), switches, speeds, accesses,
                new Jitter(key, budget, choosesDelays && (isAlways || search == SearchStrategy.JITTER), isAlways),
                new SiteDelays(key, search, choosesDelays, budget, accesses), budget);
        if (threads.isCalm()) {
            var calm = new CalmStrategy(speeds);
            return random.by(calm, calm);
        }
        return threads.turns().map(turns -> new ReplayStrategy(turns, random)).map(replay -> random.by(replay, replay))
                .orElse(random);
    }

    /**
     * A test that asks for more delays, or for more scheduling points, looks for race conditions in every seed. So does a variant, which
     * may have to reproduce one.
     */
    private static boolean choosesCoarse(RunPlan plan) {
        long position = plan.seed() + (plan.test().hashCode() >>> 1);
        return plan.threads().variant() == 0 && plan.threads().often() != Delays.ALWAYS
                && plan.settings().get(PlanSettings.Option.MEMORY).isEmpty()
                && Math.floorMod(position, FINE_PERIOD) != 0;
    }

    /** Makes few accesses scheduling points, and candidates for a delay, for the rest of the run. Each thread then needs a new {@linkplain SiteDelays#visitsOf tracker}. */
    public void coarsen() {
        accesses.coarsen();
    }

    /** Returns whether the run has become coarse. */
    public boolean isCoarse() {
        return accesses.isCoarse();
    }

    /** Returns a copy with another strategy and pace. */
    public Schedule by(Strategy other, Pace otherPace) {
        return new Schedule(other, otherPace, switches, speeds, accesses, jitter, sites, budget);
    }

    /** Makes delays as frequent and as long as at the start of a run. */
    public void restartDelays(long now) {
        budget.refill();
        jitter.restart(now);
    }
}

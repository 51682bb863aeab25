package dev.detsim.core.schedule;

import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.plan.SwitchRates;
import dev.detsim.core.plan.ThreadPlan;
import dev.detsim.core.random.Draws;

/**
 * Who runs when, and how long it takes.
 *
 * @param strategy who runs
 * @param pace     how long it takes
 * @param switches how often the strategy is asked
 * @param speeds   how fast nodes are
 * @param accesses how many accesses lie between two at which the strategy is asked
 * @param holdUps  when a thread waits for no reason of its own
 * @param sites    the same, by code site
 * @param busy     how fast time passes for threads that never wait
 * @param sparse   when a thread has fewer scheduling points
 * @param timed    how fast time passes in stress tests that run by the clock
 */
public record Schedule(Strategy strategy, Pace pace, SwitchRates switches, NodeSpeeds speeds,
        AccessRate accesses, HoldUpCounter holdUps, SiteDelays sites, BusyThreads busy, SparsePoints sparse,
        TimedLoops timed) {
    /** The schedule of a plan: what it lists, and what its seed draws. */
    public static Schedule of(RunPlan plan) {
        ThreadPlan threads = plan.threads();
        long key = threads.variant() == 0 ? plan.key() : Draws.key(plan.key(), "variant " + threads.variant());
        Draws draws = new Draws(key, "schedule");
        boolean prefersYoung = draws.chance(0.25);
        boolean hasFormat3 = plan.settings().hasFormat3();
        SwitchRates switches = threads.switches().orElseGet(() -> DrawnRates.of(key, prefersYoung, hasFormat3));
        NodeSpeeds speeds = new NodeSpeeds(threads.speeds(), key);
        SiteDelays sites = new SiteDelays(plan, key, prefersYoung);
        HoldUpCounter holdUps = new HoldUpCounter(threads.holdUps().map(ComingHoldUp::listed)
                .orElseGet(() -> DrawnHoldUps.of(key, threads.often())));
        Schedule drawn = new Schedule(new RandomStrategy(switches, draws, new Draws(key, "carriers"), prefersYoung),
                new DrawnPace(draws, speeds),
                switches, speeds, new AccessRate(switches, !prefersYoung), holdUps, sites,
                new BusyThreads(plan.settings(), sites.outlastsTimers()),
                new SparsePoints(plan.settings().hasFormat4(), switches), new TimedLoops(plan.settings().hasFormat5()));
        if (threads.isCalm()) {
            CalmStrategy calm = new CalmStrategy(speeds);
            return drawn.by(calm, calm);
        }
        return threads.turns().map(turns -> new ReplayStrategy(turns, drawn)).map(r -> drawn.by(r, r))
                .orElse(drawn);
    }

    /** The same with another strategy and pace. */
    public Schedule by(Strategy other, Pace otherPace) {
        return new Schedule(other, otherPace, switches, speeds, accesses, holdUps, sites, busy, sparse, timed);
    }
}

package dev.detsim.runner.shrink;

import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.plan.SwitchRates;
import dev.detsim.core.plan.ThreadPlan;
import java.util.Optional;

/** Makes plans in which each thread runs until it blocks, unless a listed delay preempts it. */
final class CalmPlan {
    private CalmPlan() {
    }

    /** Returns a calm copy. Every access becomes a scheduling point, so that the number of a point does not depend on the seed. */
    static RunPlan of(RunPlan plan) {
        var threads = plan.threads();
        return plan.scheduled(new ThreadPlan(
                threads.switches().map(rates -> new SwitchRates(0, 0, 0, rates.plain(), rates.libraries())),
                threads.speeds(), threads.often(), threads.holdUps(), Optional.empty(), true, threads.variant()));
    }
}

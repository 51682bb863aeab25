package dev.detsim.runner.search;

import dev.detsim.RunResult;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.Coverage;
import dev.detsim.runner.finding.Occurrence;
import dev.detsim.runner.run.Runs;
import dev.detsim.runner.run.SeedRules;
import java.util.Optional;

/**
 * Runs plain tests in an order in which the order search has seen them fail.
 *
 * @param seeds the number of seeds
 * @param seen  a failing run of that search. It counts even if no seed repeats it
 */
public record OrderReplay(int seeds, Optional<Probe> seen) implements Search {
    /** A run of the order search. */
    public record Probe(RunPlan plan, RunResult run) {
    }

    @Override
    public Check check() {
        return Check.TEST_ORDER;
    }

    @Override
    public Coverage run(Runs runs) {
        runs.sweep(SeedRules.until(soFar -> soFar.seeds() >= seeds));
        seen.filter(_ -> !runs.hasFailed()).ifPresent(probe -> {
            var options = runs.trial().plan().options(probe.plan().seed());
            var plan = options.plan().scheduled(probe.plan().threads());
            runs.add(runs.classify(options, probe.run()), 0, run -> new Occurrence.Case(PlanText.of(plan, run)));
        });
        return runs.coverage();
    }

    /** The search has printed a certain dependence already. */
    @Override
    public boolean announce(Occurrence finding) {
        return finding.subject().orderDependence().isPresent();
    }
}

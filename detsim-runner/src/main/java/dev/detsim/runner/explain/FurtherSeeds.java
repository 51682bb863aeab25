package dev.detsim.runner.explain;

import dev.detsim.core.plan.Printing;
import dev.detsim.runner.explain.shrink.NoResultException;
import dev.detsim.runner.finding.PassingRuns;
import dev.detsim.runner.finding.Rarity;
import dev.detsim.runner.run.Sweep;

/** Runs the seeds after a failing one, if the sweep has too few passing seeds to tell which of its symptoms are rare. */
record FurtherSeeds(FailedTest test, Experiments experiments) {
    /** The number of passing seeds that suffices. */
    private static final int ENOUGH = 5;
    private static final int MOST_SEEDS = 10;
    /** A test that fails in so many seeds, and passes in none, probably always fails. */
    private static final int MOST_FAILURES = 2;

    /** Returns the passing seeds of the sweep, or else those that it has run. A replay of one seed stays fast if its report has room for all symptoms. */
    PassingRuns orElse(PassingRuns ofSweep) {
        int symptoms = test.view(test.run()).recording().symptoms().all().size();
        boolean isCrowded = symptoms > Rarity.MOST_SHOWN;
        if (ofSweep.size() >= (isCrowded ? ENOUGH : 1) || symptoms == 0 || !(isCrowded || test.trial().isShrunk())) {
            return ofSweep;
        }
        var passing = new PassingRuns();
        for (int distance = 1; distance <= MOST_SEEDS && passing.size() < ENOUGH
                && (passing.size() + ofSweep.size() > 0 || distance <= MOST_FAILURES); distance++) {
            var options = test.trial().plan().options(test.run().seed() + distance).shown(Printing.NOTHING);
            var run = NoResultException.orEmpty(() -> experiments.runIfTime(test.trial().subject(), options))
                    .flatMap(result -> result);
            if (run.isEmpty() || Sweep.isHarmful(run.get())) {
                break;
            }
            run.filter(test::passesIn).ifPresent(passing::add);
        }
        return passing.size() > ofSweep.size() ? passing : ofSweep;
    }
}

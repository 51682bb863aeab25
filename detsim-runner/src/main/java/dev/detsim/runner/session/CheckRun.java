package dev.detsim.runner.session;

import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.runner.check.Ledger;
import dev.detsim.runner.compare.Divergence;
import dev.detsim.runner.compare.Outlines;
import dev.detsim.runner.jvm.Conditions;
import dev.detsim.runner.jvm.Forks;
import dev.detsim.runner.jvm.SeedProcesses;
import dev.detsim.runner.report.CheckReport;
import dev.detsim.runner.sweep.Listener;
import dev.detsim.runner.sweep.LostSeed;
import dev.detsim.runner.sweep.Sweep;
import dev.detsim.runner.sweep.SweepPlan;
import dev.detsim.runner.sweep.SweepResult;
import dev.detsim.runner.sweep.Tally;
import dev.detsim.runner.trial.Sides;
import dev.detsim.runner.trial.Trial;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Runs seeds of a sweep that has passed again: in other JVMs, with another collector, another compiler and under load, the
 * last seed first, several at once. The first that is another run ends it.
 */
final class CheckRun {
    /** A JVM must be worth its start. */
    private static final int SEEDS_FOR_ANOTHER_JVM = 20;
    /** How much slower a run may be there. */
    private static final int SLOWER = 12;

    private final Trial trial;
    private final Baseline baseline;
    private final Map<Long, Forks.Ran> different = new ConcurrentHashMap<>();

    CheckRun(Trial trial, Baseline baseline) {
        this.baseline = baseline;
        this.trial = trial;
    }

    /**
     * How a check ended.
     *
     * @param sweep    the runs in the other JVMs
     * @param jvms     how many JVMs there were
     * @param mismatch the first that was another run
     */
    record Outcome(SweepResult sweep, int jvms, Optional<CheckReport.Mismatch> mismatch) {
    }

    /** Runs those that are in the ledger. */
    Outcome run(SeedProcesses jvms, Ledger ledger, Listener listener, Predicate<Tally> enough) {
        var seeds = ledger.reversed();
        var others = Conditions.others().stream().map(trial::withPlanOptions).toList();
        var conditions = others.subList(0, Math.clamp(seeds.count() / SEEDS_FOR_ANOTHER_JVM, 1, others.size()));
        try (var forks = new Forks(jvms, trial.subject(), conditions)) {
            var plan = new SweepPlan(seeds, trial.plan().each(), trial.plan().dates(),
                    trial.plan().parallel() * conditions.size(), 1);
            var result = new Sweep(plan, trial.around().clocks(), listener)
                    .run((options, _) -> compared(forks, options, ledger), trial.body(), enough);
            return new Outcome(result, conditions.size(), mismatch(result, ledger));
        }
    }

    private RunResult compared(Forks forks, RunOptions options, Ledger ledger) {
        var ran = forks.ran(options.watched(options.watchdog().multipliedBy(SLOWER)));
        var result = baseline.applyTo(trial.subject(), ran.result());
        if (LostSeed.is(result) || ledger.isSame(result)) {
            return new RunResult(result.seed(), lost(result), result.steps(), result.nanos(), result.hash(),
                    result.recording(), result.counters(), List.of(), Map.of());
        }
        different.put(options.seed(), ran);
        return result.failedBy(new AssertionError("the replay diverged"));
    }

    /** The failure of a seed that failed in the sweep in the same way is no failure of the check. */
    private static Optional<Throwable> lost(RunResult result) {
        return result.failure().filter(_ -> LostSeed.is(result));
    }

    private Optional<CheckReport.Mismatch> mismatch(SweepResult result, Ledger ledger) {
        return result.all().failed().stream().findFirst().map(failed -> {
            var ran = different.get(failed.seed());
            return new CheckReport.Mismatch(trial.subject(), ledger.first(failed.seed()), ran.result(),
                    ran.conditions().name(), divergence(ledger.first(failed.seed()), ran));
        });
    }

    /** Both JVMs have a history, which may be what matters; or it may be that they have one, and a fresh JVM shows it. */
    private Optional<Divergence> divergence(RunResult first, Forks.Ran ran) {
        var sides = new Sides(trial, ran.result().seed());
        return Sides.search(sides.here(), sides.used(ran.conditions().name(), ran.fork()))
                .or(() -> Sides.search(sides.fresh(), sides.here())).or(sides::searchInCrowds)
                .or(() -> Outlines.difference(new Outlines.Run("this sweep", first),
                        new Outlines.Run(ran.conditions().name(), ran.result()), List.of(sides.here())));
    }
}

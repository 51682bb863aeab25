package dev.detsim.runner.run;

import dev.detsim.RunResult;
import dev.detsim.core.plan.Printing;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.InputTracker;
import dev.detsim.core.trace.RunStatus;
import dev.detsim.runner.common.SeedRunner;
import dev.detsim.runner.jvm.daemon.KnownSeeds;
import dev.detsim.runner.jvm.daemon.SeedMemory;
import dev.detsim.runner.option.Mode;
import dev.detsim.runner.plan.Trial;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Lets the seeds of a sweep keep the results of a daemon's earlier builds. The first seed always runs, and so does each seed that has failed. */
public final class SeedReuse {
    private final Trial trial;
    private final Optional<KnownSeeds> known;

    /**
     * Looks up the seeds of a trial. Nothing is reused if the options ask for the output of passing seeds, or require the conditions of the
     * classes that they load.
     */
    public SeedReuse(Trial trial) {
        this.trial = trial;
        boolean isPossible = trial.settings().mode() instanceof Mode.Sweep && !trial.isSingleSeed()
                && RunTarget.showsOnlyFailures(trial) && !trial.settings().execution().requiresConditions();
        known = isPossible ? SeedMemory.of(trial.subject()) : Optional.empty();
    }

    /** Returns a runner that reuses results, for a sweep that {@code hasFirstSeed} or that follows one. */
    public SeedRunner around(SeedRunner runner, boolean hasFirstSeed) {
        return known.map(seeds -> around(runner, seeds, hasFirstSeed && seeds.hasRuns())).orElse(runner);
    }

    private SeedRunner around(SeedRunner runner, KnownSeeds seeds, boolean awaitsFirst) {
        var firstHasEnded = new CompletableFuture<Boolean>();
        return (options, body) -> {
            if (options.seed() == trial.plan().seeds().at(0)) {
                try {
                    var first = InputTracker.track(() -> runner.run(options, body));
                    seeds.confirm(keyOf(trial.plan().optionsAt(0)), first);
                    return first.result();
                } finally {
                    firstHasEnded.complete(true);
                }
            } else if (awaitsFirst) {
                firstHasEnded.join();
            }
            return seeds.reuse(keyOf(options)).orElseGet(() -> {
                var run = InputTracker.track(() -> runner.run(options, body));
                run.usage().filter(_ -> hasPassed(run.result()))
                        .ifPresent(usage -> seeds.add(keyOf(options), run.result(), usage));
                return run.result();
            });
        };
    }

    /** Returns the number of seeds after the first that need not run. */
    public int reusable() {
        return known.map(KnownSeeds::reusable).orElse(0);
    }

    /** Returns the result that the race detector has had for these options in an earlier build. */
    public Optional<RunResult> ofDetector(RunOptions options) {
        return known.flatMap(seeds -> seeds.reuse(keyOf(options)));
    }

    /** Remembers a run of the race detector that has found nothing. It has the inputs of its seed's usual run, if it has the same trace. */
    public void addOfDetector(RunOptions options, RunResult run) {
        known.filter(_ -> hasPassed(run) && run.races().isEmpty())
                .ifPresent(seeds -> seeds.addRepetition(keyOf(options), run, keyOf(trial.plan().options(run.seed()))));
    }

    private static boolean hasPassed(RunResult run) {
        return run.status() == RunStatus.ENDED && Sweep.hasEndedWell(run);
    }

    /** Leaves out what cannot change a run that passes. */
    private static RunOptions keyOf(RunOptions options) {
        return options.shown(Printing.NOTHING).unlimited();
    }
}

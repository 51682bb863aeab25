package dev.detsim.runner.failure;

import dev.detsim.RunResult;
import dev.detsim.core.plan.Printing;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.trace.Watch;
import dev.detsim.runner.failure.ReplayedFailure.Reproduction;
import dev.detsim.runner.report.Analysis;
import dev.detsim.runner.report.Analysis.Shrinking;
import dev.detsim.runner.report.Failure.Again;
import dev.detsim.runner.shrink.Reduction;
import dev.detsim.runner.sweep.FailureKind;
import dev.detsim.runner.sweep.LostSeed;
import dev.detsim.runner.trial.Budget;
import dev.detsim.runner.trial.RunFiles;
import dev.detsim.runner.trial.Trial;
import java.util.Map;

/** Shrinks a replayed failure to its minimal trigger, and then records the reads and writes of the smallest run. */
record Shrinker(Trial trial, Budget budget, RunFiles files) {
    /** CPU time for shrinking one seed, in nanoseconds. The user is waiting for the report. */
    private static final long CPU_NANOS = 20_000_000_000L;
    /** The plan of a longer run is too large to keep. */
    private static final long MOST_STEPS = 1_000_000;

    /** Returns {@link Shrinking#ATTEMPTED} if a failing run is to be shrunk, and otherwise the reason why not. */
    static Shrinking feasibility(Trial trial, RunResult run) {
        if (LostSeed.is(run) || FailureKind.STUCK.ended(run)) {
            return Shrinking.UNSAFE;
        }
        return run.steps() > MOST_STEPS ? Shrinking.TOO_LONG
                : trial.isSingleSeed() ? Shrinking.SINGLE_SEED : Shrinking.ATTEMPTED;
    }

    /** Shrinks a failure that was reproduced, and replaces the plan that the options ask for by the minimal one. */
    ShrunkFailure shrink(ReplayedFailure replayed) {
        var evidence =
                replayed.reproduction().map(reproduction -> analyze(replayed, reproduction)).orElse(replayed.replay());
        evidence.reductions().values().stream().findFirst().map(Reduction::plan).ifPresent(files::replacePlan);
        return new ShrunkFailure(replayed.found(), evidence);
    }

    private Again analyze(ReplayedFailure replayed, Reproduction reproduction) {
        var found = replayed.found();
        var status = feasibility(trial, found.run());
        if (status == Shrinking.UNSAFE || status == Shrinking.TOO_LONG) {
            return replayed.replay().taking(Map.of(), new Analysis(status, Map.of()));
        }
        Map<String, Reduction> minimal = Map.of();
        if (status == Shrinking.ATTEMPTED) {
            try {
                minimal = minimize(found, reproduction);
                status = budget.isSpent() ? Shrinking.OUT_OF_TIME : status;
            } catch (RuntimeException e) {
                trial.print("detsim: warning: shrinking seed " + found.run().seed() + " failed: " + e);
                status = Shrinking.FAILED;
            }
        }
        var detailed = new DetailedRuns(trial, (subject, options) -> Replayer.run(reproduction.jvm(), subject, options),
                reproduction.watch(), budget::isSpent);
        return replayed.replay().taking(minimal,
                new Analysis(status, detailed.of(found.run(), found.tests(), minimal)));
    }

    private Map<String, Reduction> minimize(FoundFailure found, Reproduction reproduction) {
        var jvm = reproduction.jvm();
        long deadline = jvm.cpuNanos() + CPU_NANOS;
        var reductions = new Reductions(trial, trial.plan().options(found.run().seed()),
                (subject, options) -> Replayer.run(jvm, subject, watching(options, reproduction.watch())),
                () -> budget.isSpent() || jvm.cpuNanos() > deadline);
        return !found.run().tests().isEmpty() ? reductions.of(found.tests())
                : reductions.of(trial.subject(), found.run(), reproduction.plan())
                        .map(reduction -> Map.of(Again.WHOLE, reduction)).orElse(Map.of());
    }

    /** In this JVM, the output of the many runs would reach the console. */
    private static RunOptions watching(RunOptions options, Watch watch) {
        var silent = options.shown(Printing.NOTHING);
        return silent.recording().map(plan -> silent.recorded(plan.watching(watch))).orElse(silent);
    }
}

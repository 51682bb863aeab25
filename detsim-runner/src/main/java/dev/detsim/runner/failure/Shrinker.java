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
import java.util.Set;

/** Shrinks a replayed failure to its minimal trigger, and then records the reads and writes of the smallest run. */
record Shrinker(Trial trial, Budget budget, RunFiles files) {
    /** Returns {@link Shrinking#ATTEMPTED} if a failing run is to be shrunk, and otherwise the reason why not. */
    static Shrinking feasibility(Trial trial, RunResult run) {
        if (LostSeed.is(run) || FailureKind.STUCK.ended(run)) {
            return Shrinking.UNSAFE;
        }
        return trial.isShrunk() ? Shrinking.ATTEMPTED : Shrinking.SINGLE_SEED;
    }

    /** Shrinks a failure that was reproduced, and replaces the plan that the options ask for by the minimal one. */
    ShrunkFailure shrink(ReplayedFailure replayed) {
        var evidence =
                replayed.reproduction().map(reproduction -> analyze(replayed, reproduction))
                        .orElseGet(() -> classifiedHere(replayed));
        evidence.reductions().values().stream().findFirst().map(Reduction::plan).ifPresent(files::replacePlan);
        return new ShrunkFailure(replayed.found(), evidence);
    }

    /** If no fresh JVM has reproduced the failure of a plain test, it is still classified, by runs in this JVM. */
    private Again classifiedHere(ReplayedFailure replayed) {
        var run = replayed.found().run();
        var execution = trial.settings().execution();
        if (!trial.subject().isOrdinary() || execution.explain().isZero()
                || execution.forks().isPresent()
                || trial.needsOtherJvm() || run.tainted() || feasibility(trial, run) != Shrinking.ATTEMPTED) {
            return replayed.replay();
        }
        var classifier = new Classifier(trial, (subject, options) -> {
            try {
                return trial.around().runner().run(options, subject.body());
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("cannot run " + subject.spoken(), e);
            }
        }, replayed.found());
        return replayed.replay().taking(Map.of(),
                new Analysis(Shrinking.NOT_REPLAYED, Map.of(), classifier.classify(Map.of())));
    }

    private Again analyze(ReplayedFailure replayed, Reproduction reproduction) {
        var found = replayed.found();
        var status = feasibility(trial, found.run());
        if (status == Shrinking.UNSAFE) {
            return replayed.replay().taking(Map.of(), new Analysis(status, Map.of()));
        }
        var classifier =
                new Classifier(trial, (subject, options) -> Replayer.run(reproduction.jvm(), subject, options), found);
        Map<String, Reduction> minimal = Map.of();
        if (status == Shrinking.ATTEMPTED) {
            try {
                minimal = budget.isSpent() ? minimal : minimize(found, classifier.worthShrinking(), reproduction);
                status = budget.isSpent() ? Shrinking.OUT_OF_TIME : status;
            } catch (RuntimeException e) {
                trial.print("detsim: warning: shrinking seed " + found.run().seed() + " failed: " + e);
                status = Shrinking.FAILED;
            }
        }
        var detailed = new DetailedRuns(trial, (subject, options) -> Replayer.run(reproduction.jvm(), subject, options),
                reproduction.watch(), budget::isSpent);
        var runs = detailed.of(found.run(), found.tests(), minimal);

        return replayed.replay().taking(minimal, new Analysis(status, runs,
                status == Shrinking.SINGLE_SEED ? Map.of() : classifier.classify(minimal)));
    }

    private Map<String, Reduction> minimize(FoundFailure found, Set<String> tests, Reproduction reproduction) {
        var jvm = reproduction.jvm();
        // This JVM has just run the sweep, so its code is compiled. Only the other one can record fields.
        var warm = isWarm(found) ? budget.count(() -> new InProcessJvm(trial)) : jvm;
        var time = new ShrinkingTime(trial, budget, () -> jvm.cpuNanos() + (warm == jvm ? 0 : warm.cpuNanos()));
        var reductions = new Reductions(trial, trial.plan().options(found.run().seed()), (subject, options) -> {
            time.countRun();
            return Replayer.run(options.recording().isPresent() ? jvm : warm, subject,
                    watching(options, reproduction.watch()));
        }, time::usedShare);
        return !found.run().tests().isEmpty() ? reductions.of(tests)
                : reductions.of(trial.subject(), found.run(), reproduction.plan())
                        .map(reduction -> Map.of(Again.WHOLE, reduction)).orElse(Map.of());
    }

    /** Returns whether this JVM has run the sweep, and can run the failing test alone. */
    boolean isWarm(FoundFailure found) {
        return found.run().tests().isEmpty() && !found.run().tainted() && !budget.isSpent() && !trial.needsOtherJvm()
                && trial.settings().execution().forks().isEmpty() && trial.subject().whyNotForkable().isEmpty();
    }

    /** In this JVM, the output of the many runs would reach the console. */
    private static RunOptions watching(RunOptions options, Watch watch) {
        var silent = options.shown(Printing.NOTHING);
        return silent.recording().map(plan -> silent.recorded(plan.watching(watch))).orElse(silent);
    }
}

package dev.detsim.runner.failure;

import dev.detsim.RunResult;
import dev.detsim.core.plan.Printing;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.trace.Watch;
import dev.detsim.runner.failure.ReplayedFailure.Reproduction;
import dev.detsim.runner.report.Analysis;
import dev.detsim.runner.report.Analysis.DetailedRun;
import dev.detsim.runner.report.Analysis.Shrinking;
import dev.detsim.runner.report.Failure.Again;
import dev.detsim.runner.shrink.Reduction;
import dev.detsim.runner.summary.Diagnosis;
import dev.detsim.runner.sweep.FailureKind;
import dev.detsim.runner.sweep.LostSeed;
import dev.detsim.runner.trial.Budget;
import dev.detsim.runner.trial.RunFiles;
import dev.detsim.runner.trial.Trial;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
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
    ShrunkFailure shrink(ReplayedFailure replayed, Grouping grouping) {
        var shrunk =
                replayed.reproduction().map(reproduction -> analyze(replayed, reproduction, grouping))
                        .orElseGet(() -> classifiedHere(replayed, grouping));
        shrunk.evidence().reductions().values().stream().findFirst().map(Reduction::plan).ifPresent(files::replacePlan);
        return shrunk;
    }

    /** If no fresh JVM has reproduced the failure of a plain test, it is still classified, by runs in this JVM. */
    private ShrunkFailure classifiedHere(ReplayedFailure replayed, Grouping grouping) {
        var run = replayed.found().run();
        var execution = trial.settings().execution();
        if (!trial.subject().isOrdinary() || execution.explain().isZero()
                || execution.forks().isPresent()
                || trial.needsOtherJvm() || run.tainted() || feasibility(trial, run) != Shrinking.ATTEMPTED) {
            return new ShrunkFailure(replayed.found(), replayed.replay());
        }
        Reductions.Runner here = (subject, options) -> {
            try {
                return trial.around().runner().run(options, subject.body());
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("cannot run " + subject.spoken(), e);
            }
        };
        var diagnoses = new Classifier(trial, here, replayed.found(), budget.realTime()).classify(Map.of());
        var races = new Races(trial, budget, here, replayed.found(), grouping);
        boolean repeats = replayed.replay().run().filter(run::isSameAs).isPresent();
        return new ShrunkFailure(replayed.found(), replayed.replay().taking(Map.of(), new Analysis(
                Shrinking.NOT_REPLAYED, Map.of(), repeats ? races.complete(diagnoses, Map.of()) : diagnoses)),
                races::pairOf);
    }

    private ShrunkFailure analyze(ReplayedFailure replayed, Reproduction reproduction, Grouping grouping) {
        var found = replayed.found();
        var status = feasibility(trial, found.run());
        if (status == Shrinking.UNSAFE) {
            return new ShrunkFailure(found, replayed.replay().taking(Map.of(), new Analysis(status, Map.of())));
        }
        Reductions.Runner runner = (subject, options) -> Replayer.run(reproduction.jvm(), subject, options);
        var classifier = new Classifier(trial, runner, found, budget.realTime());
        var races = new Races(trial, budget, runner, found, grouping);
        Map<String, Reduction> minimal = Map.of();
        if (status == Shrinking.ATTEMPTED) {
            try {
                minimal =
                        budget.isSpent() ? minimal : minimize(found, classifier.worthShrinking(), reproduction, races);
                status = budget.isSpent() ? Shrinking.OUT_OF_TIME : status;
                if (budget.isLate()) {
                    status = Shrinking.OUT_OF_BUDGET;
                    trial.say("shrinking has stopped, because " + Budget.LATE);
                }
            } catch (RuntimeException e) {
                trial.print("detsim: warning: shrinking seed " + found.run().seed() + " failed: " + e);
                status = Shrinking.FAILED;
            }
        }
        var tests = new LinkedHashSet<>(found.tests());
        var ownTriggers = new LinkedHashMap<>(minimal);
        tests.removeIf(races::isRepeat);
        ownTriggers.keySet().removeIf(races::isRepeat);
        Map<String, DetailedRun> runs = budget.realTime().isOver() ? Map.of()
                : new DetailedRuns(trial, runner, reproduction.watch(), budget::isSpent).of(found.run(), tests,
                        ownTriggers);
        Map<String, Diagnosis> diagnoses =
                status == Shrinking.SINGLE_SEED ? Map.of() : races.complete(classifier.classify(minimal), minimal);
        return new ShrunkFailure(found, replayed.replay().taking(minimal, new Analysis(status, runs, diagnoses)),
                races::pairOf);
    }

    private Map<String, Reduction> minimize(FoundFailure found, Set<String> tests, Reproduction reproduction,
            Races races) {
        var jvm = reproduction.jvm();
        // This JVM has just run the sweep, so its code is compiled. Only the other one can record fields.
        var warm = isWarm(found) ? budget.count(() -> new InProcessJvm(trial)) : jvm;
        var time = new ShrinkingTime(trial, budget, () -> jvm.cpuNanos() + (warm == jvm ? 0 : warm.cpuNanos()));
        var reductions = new Reductions(trial, trial.plan().options(found.run().seed()), (subject, options) -> {
            time.countRun();
            return Replayer.run(options.recording().isPresent() ? jvm : warm, subject,
                    watching(options, reproduction.watch()));
        }, time::usedShare);
        return !found.run().tests().isEmpty() ? minimizeEach(tests, reductions, races)
                : reductions.of(trial.subject(), found.run(), reproduction.plan())
                        .map(reduction -> Map.of(Again.WHOLE, reduction)).orElse(Map.of());
    }

    private static Map<String, Reduction> minimizeEach(Set<String> tests, Reductions reductions, Races races) {
        var minimal = new LinkedHashMap<String, Reduction>();
        for (String test : tests) {
            if (!races.skipsShrinking(test)) {
                var own = reductions.of(Set.of(test));
                own.forEach(races::add);
                minimal.putAll(own);
            }
        }
        return minimal;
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

package dev.detsim.runner.failure;

import dev.detsim.RunResult;
import dev.detsim.core.plan.Printing;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.trace.Ending;
import dev.detsim.core.trace.Moment;
import dev.detsim.core.trace.RecordingPlan;
import dev.detsim.core.trace.Watch;
import dev.detsim.runner.compare.Divergence;
import dev.detsim.runner.compare.Outlines;
import dev.detsim.runner.compare.Side;
import dev.detsim.runner.failure.ReplayedFailure.Reproduction;
import dev.detsim.runner.field.ClassFiles;
import dev.detsim.runner.field.FailingLines;
import dev.detsim.runner.jvm.Conditions;
import dev.detsim.runner.jvm.ProcessDied;
import dev.detsim.runner.jvm.SeedProcess;
import dev.detsim.runner.jvm.SpareJvm;
import dev.detsim.runner.report.Analysis.Shrinking;
import dev.detsim.runner.report.Failure;
import dev.detsim.runner.report.Failure.Again;
import dev.detsim.runner.sweep.LostSeed;
import dev.detsim.runner.sweep.Subject;
import dev.detsim.runner.trial.Budget;
import dev.detsim.runner.trial.PlanFile;
import dev.detsim.runner.trial.RunFiles;
import dev.detsim.runner.trial.Sides;
import dev.detsim.runner.trial.Trial;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Runs a failing seed again with its events recorded. It prefers a fresh JVM, which shows that the seed alone causes the failure. */
record Replayer(Trial trial, Budget budget, RunFiles files) {
    /** Number of final steps for which source locations are recorded. */
    private static final int LOCATED_STEPS = 1000;
    /** A run with fewer steps is too short for the optimizing compiler. */
    private static final long FEW_STEPS = 200_000;
    /** Number of a seed's failures whose failing lines are searched for fields to watch. */
    private static final int INSPECTED_FAILURES = 4;

    /** Replays the seed, and writes its events and its plan to the files that the options name. */
    ReplayedFailure replay(FoundFailure found) {
        trial.print("detsim: %s: replaying seed %d".formatted(trial.subject().spoken(), found.run().seed()));
        var options = options(found.run(), files);
        var replayed = inThisFreshJvm(found, options).or(() -> inSpareJvm(found, options))
                .orElseGet(() -> inBestJvm(found, options));
        var replay = replayed.replay();
        return replay.run().filter(run -> !isSame(found.run(), run)).isEmpty() ? replayed
                : new ReplayedFailure(found, replay.failing(repeatHere(found.run())), Optional.empty());
    }

    /** A JVM that was started for this seed is as good as a new one, and saves seconds. */
    private Optional<ReplayedFailure> inThisFreshJvm(FoundFailure found, RunOptions options) {
        if (trial.isShrunk() || !trial.around().isFresh() || !canRunHere(found.run())
                || files.disks().isPresent()) {
            return Optional.empty();
        }
        return Optional.of(trial.runHere(options)).filter(found.run()::isSameAs)
                .map(run -> new ReplayedFailure(found, Again.inFreshJvm(run, Optional.empty()),
                        Optional.of(new Reproduction(new InProcessJvm(trial), "", watch(options)))));
    }

    /** The spare's instrumentation can change a stack overflow, or the message of a {@code NullPointerException}. Only an equal run counts, and others go to a new JVM. */
    private Optional<ReplayedFailure> inSpareJvm(FoundFailure found, RunOptions options) {
        if (!conditions(found).equals(Conditions.SAME_BRIEFLY)) {
            return Optional.empty();
        }
        try {
            var replayed = SpareJvm.take(trial.subject().type())
                    .map(spare -> in(budget.count(() -> spare), found, options,
                            run -> Again.inFreshJvm(run, Optional.empty())));
            if (replayed.flatMap(there -> there.replay().run()).filter(found.run()::isSameAs)
                    .filter(run -> Failure.headline(run).equals(Failure.headline(found.run()))).isPresent()) {
                return replayed;
            }
            replayed.ifPresent(ReplayedFailure::close);
            return Optional.empty();
        } catch (IllegalStateException refused) {
            return Optional.empty();
        }
    }

    private ReplayedFailure inBestJvm(FoundFailure found, RunOptions options) {
        var notForkable = trial.subject().whyNotForkable();
        try {
            if (notForkable.isEmpty()) {
                return in(budget.start(trial.subject().type(), conditions(found)), found, options,
                        run -> Again.inFreshJvm(run, divergence(found.run(), run)));
            }
            return !canRunHere(found.run()) ? withoutFork(found, options, notForkable.get())
                    : in(budget.count(() -> new InProcessJvm(trial)), found, options,
                            run -> here(found.run(), run, notForkable.get()));
        } catch (RuntimeException noJvm) {
            return withoutFork(found, options, String.valueOf(noJvm.getMessage()));
        }
    }

    /** The JVM makes only a few runs, unless it has to shrink the failure too. */
    private Conditions conditions(FoundFailure found) {
        boolean isBrief = found.run().steps() < FEW_STEPS && !LostSeed.is(found.run())
                && new Shrinker(trial, budget, files).isWarm(found);
        return isBrief ? trial.withPlanOptions(Conditions.SAME_BRIEFLY) : trial.fresh();
    }

    /** Keeps the JVM for the next stage if it has reproduced the failure, and ends it otherwise. */
    private ReplayedFailure in(SeedProcess jvm, FoundFailure found, RunOptions options,
            Function<RunResult, Again> describe) {
        boolean isKept = false;
        try (var file = new PlanFile()) {
            boolean needsPlan = Shrinker.feasibility(trial, found.run()) == Shrinking.ATTEMPTED;
            var planned = needsPlan && options.planFile().isEmpty() ? options.planWrittenTo(file.name()) : options;
            var run = run(jvm, trial.subject(), planned);
            var reproduction = Optional.of(jvm).filter(_ -> isSame(found.run(), run)).map(same -> new Reproduction(same,
                    needsPlan ? PlanFile.read(planned.planFile().orElseThrow()) : "", watch(options)));
            var replayed = new ReplayedFailure(found, describe.apply(run), reproduction);
            isKept = reproduction.isPresent();
            return replayed;
        } finally {
            if (!isKept) {
                jvm.close();
            }
        }
    }

    /** Runs a seed in a JVM. If that JVM dies, the result is a lost seed. */
    static RunResult run(SeedProcess jvm, Subject subject, RunOptions options) {
        try {
            return jvm.run(subject, options);
        } catch (ProcessDied death) {
            return LostSeed.result(options.seed(), "the JVM that ran it " + death.getMessage());
        }
    }

    private ReplayedFailure withoutFork(FoundFailure found, RunOptions options, String reason) {
        var first = found.run();
        var replay = canRunHere(first) ? here(first, trial.runHere(options), reason)
                : Again.never(
                        isHarmful(first) ? "a thread of the simulation could not be stopped, and " + reason : reason);
        return new ReplayedFailure(found, replay, Optional.empty());
    }

    private Again here(RunResult first, RunResult replay, String reason) {
        return Again.here(replay, reason).differing(isSame(first, replay) ? Optional.empty()
                : outlined(first, replay, List.of(new Sides(trial, first.seed()).here())));
    }

    /** Runs a seed whose replay diverged once more in this JVM. If that diverges too, the event file gets what the sweep has kept. */
    private Optional<RunResult> repeatHere(RunResult first) {
        var repeated = Optional.of(first).filter(this::canRunHere)
                .map(_ -> trial.runHere(options(first, files.withoutDisks()))).filter(first::isSameAs);
        if (repeated.isEmpty()) {
            var failure = first.failure().map(thrown -> new Ending.Failed(first.steps(), thrown.toString()));
            var test = trial.plan().options(first.seed()).plan().test();
            files.events().ifPresent(file -> first.recording().writeTo(file, test, first.seed(), failure));
        }
        return repeated;
    }

    private Optional<Divergence> divergence(RunResult first, RunResult replay) {
        if (isSame(first, replay)) {
            return Optional.empty();
        }
        if (!canRunHere(first)) {
            return outlined(first, replay, List.of());
        }
        var sides = new Sides(trial, first.seed());
        return Sides.search(sides.here(), sides.fresh()).or(sides::searchInCrowds)
                .or(() -> outlined(first, replay, List.of(sides.here())));
    }

    private static Optional<Divergence> outlined(RunResult first, RunResult replay, List<Side> sides) {
        return Outlines.difference(new Outlines.Run("the first run", first), new Outlines.Run("the second run", replay),
                sides);
    }

    private RunOptions options(RunResult first, RunFiles targets) {
        return targets.keeping(suspectFields(first))
                .reported(trial.plan().options(first.seed()).shown(Printing.NOTHING), firstLocatedStep(first));
    }

    /** Returns the fields that the failing lines read, because their last writes may explain the failure. */
    private List<String> suspectFields(RunResult first) {
        var classes = new ClassFiles(trial.subject().type().getClassLoader());
        var tests = first.tests().values().stream().flatMap(test -> test.failure().stream());
        return Stream.concat(first.failure().stream(), tests).limit(INSPECTED_FAILURES)
                .flatMap(thrown -> FailingLines.fields(classes, Failure.places(thrown)).stream()).distinct().toList();
    }

    /** Locating every step would be slow. A lost seed gets no locations, because its length is unknown. */
    private static long firstLocatedStep(RunResult first) {
        long failed = first.tests().values().stream().flatMap(test -> test.moment().stream()).mapToLong(Moment::steps)
                .min().orElse(first.steps());
        return LostSeed.is(first) ? Long.MAX_VALUE : failed - LOCATED_STEPS;
    }

    private static Watch watch(RunOptions options) {
        return options.recording().map(RecordingPlan::watch).orElse(Watch.NONE);
    }

    private static boolean isSame(RunResult first, RunResult replay) {
        return first.hash() == replay.hash() || LostSeed.is(first) || LostSeed.is(replay);
    }

    private boolean canRunHere(RunResult first) {
        return !isHarmful(first) && !trial.needsOtherJvm();
    }

    /** Returns whether running the seed in this JVM could leave a thread behind, or end the JVM. */
    private static boolean isHarmful(RunResult first) {
        return LostSeed.is(first) || first.tainted();
    }
}

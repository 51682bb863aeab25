package dev.detsim.junit.engine;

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
import dev.detsim.runner.field.ClassFiles;
import dev.detsim.runner.field.FailingLines;
import dev.detsim.runner.jvm.ProcessDied;
import dev.detsim.runner.jvm.SeedProcess;
import dev.detsim.runner.report.Analysis;
import dev.detsim.runner.report.Analysis.Shrinking;
import dev.detsim.runner.report.Failure;
import dev.detsim.runner.report.Failure.Again;
import dev.detsim.runner.shrink.Reduction;
import dev.detsim.runner.sweep.FailureKind;
import dev.detsim.runner.sweep.LostSeed;
import dev.detsim.runner.sweep.Subject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Runs a failing seed again, recorded, in a JVM that has run nothing before: what failed it there is what is reported. */
final class Rerun {
    private static final String ENDED = "the JVM that ran it %s";
    private static final String STUCK = "a thread of the simulation could not be stopped, and %s";
    /** Of so many last steps it is recorded where their threads went on. */
    private static final int PLACES = 1000;

    /** Processor time to look for what the failure takes: people wait for the report. */
    private static final long SEARCH_NANOS = 20_000_000_000L;
    /** In a suite, so many failing tests have their lines looked at. */
    private static final int FAILURES = 4;
    /** The plan of a longer run is too long to keep. */
    private static final long MOST_STEPS = 1_000_000;

    private final Trial trial;
    private final Budget budget;
    private final boolean reduces;

    /** {@code reduces}: whether it is looked for what the failure takes, too. */
    Rerun(Trial trial, Budget budget, boolean reduces) {
        this.trial = trial;
        this.budget = budget;
        this.reduces = reduces;
    }

    /** Runs the seed of {@code first}, which failed these tests; {@code files} get its events and its plan. */
    Again of(RunResult first, Set<String> tests, RunFiles files) {
        var soon = whereItIsFresh(first, files);
        if (soon.isPresent()) {
            return Again.inFreshJvm(soon.get(), Optional.empty()).taking(Map.of(), analysis(first, tests, Map.of(),
                    new DetailedRuns(trial, (_, options) -> runHere(options), watch(options(first, files)),
                            () -> false)));
        }
        var again = inFreshJvm(first, tests, options(first, files));
        if (again.run().isPresent() && !isSame(first, again.run().get())) {
            return again.failing(failingAgain(first, files));
        }
        again.reductions().values().stream().findFirst().map(Reduction::plan).ifPresent(files::replacePlan);
        return again;
    }

    /** The same run in this JVM if that was started for this seed: another one would take seconds, and know no better. */
    private Optional<RunResult> whereItIsFresh(RunResult first, RunFiles files) {
        return trial.around().isFresh() && canRunHere(first) && files.disks().isEmpty()
                ? Optional.of(runHere(options(first, files))).filter(first::isSameAs) : Optional.empty();
    }

    /** What failed it may be in this JVM only. If it does not fail here either, the files get what was kept of it. */
    private Optional<RunResult> failingAgain(RunResult first, RunFiles files) {
        var again = !canRunHere(first) ? first : runHere(options(first, files.withoutDisks()));
        if (first.isSameAs(again) && again != first) {
            return Optional.of(again);
        }
        var failure = first.failure().map(thrown -> new Ending.Failed(first.steps(), thrown.toString()));
        var test = trial.plan().options(first.seed()).plan().test();
        files.events().ifPresent(file -> first.recording().writeTo(file, test, first.seed(), failure));
        return Optional.empty();
    }

    private RunResult runHere(RunOptions options) {
        return trial.around().runner().run(options, trial.body());
    }

    private Again inFreshJvm(RunResult first, Set<String> tests, RunOptions options) {
        try (var jvm = trial.around().jvms().start(trial.subject().type(), trial.fresh())) {
            return in(jvm, first, tests, options);
        } catch (RuntimeException noJvm) {
            return withoutJvm(first, options, String.valueOf(noJvm.getMessage()));
        }
    }

    /** Runs it again in this JVM, which takes no time to start. */
    Again here(RunResult first, RunFiles files, String why) {
        return withoutJvm(first, options(first, files), why);
    }

    private RunOptions options(RunResult first, RunFiles files) {
        return files.keeping(lookedAt(first)).reported(trial.plan().options(first.seed()).shown(Printing.NOTHING),
                placesFrom(first));
    }

    /** The fields whose values may say why it failed. */
    private List<String> lookedAt(RunResult first) {
        var classes = new ClassFiles(trial.subject().type().getClassLoader());
        var tests = first.tests().values().stream().flatMap(test -> test.failure().stream());
        return Stream.concat(first.failure().stream(), tests).limit(FAILURES)
                .flatMap(thrown -> FailingLines.fields(classes, Failure.places(thrown)).stream()).distinct().toList();
    }

    private Again in(SeedProcess jvm, RunResult first, Set<String> tests, RunOptions options) {
        try (var file = new PlanFile()) {
            var isReduced = shrinking(first) == Shrinking.ATTEMPTED;
            var planned = isReduced && options.planFile().isEmpty() ? options.planWrittenTo(file.name()) : options;
            var again = run(jvm, trial.subject(), planned);
            if (!isSame(first, again)) {
                return Again.inFreshJvm(again, divergence(first, again));
            }
            Map<String, Reduction> reductions = isReduced ? reductions(jvm, first, tests, planned) : Map.of();
            return Again.inFreshJvm(again, Optional.empty()).taking(reductions, analysis(first, tests, reductions,
                    new DetailedRuns(trial, (subject, detailed) -> run(jvm, subject, detailed), watch(options),
                            budget::isSpent)));
        }
    }

    private Shrinking shrinking(RunResult first) {
        return LostSeed.is(first) || FailureKind.STUCK.ended(first) ? Shrinking.UNSAFE
                : first.steps() > MOST_STEPS ? Shrinking.TOO_LONG
                        : reduces ? Shrinking.ATTEMPTED : Shrinking.SINGLE_SEED;
    }

    private Analysis analysis(RunResult first, Set<String> tests, Map<String, Reduction> reductions,
            DetailedRuns runs) {
        var shrinking = shrinking(first);
        boolean isAffordable = shrinking != Shrinking.UNSAFE && shrinking != Shrinking.TOO_LONG;
        boolean isOutOfTime = shrinking == Shrinking.ATTEMPTED && budget.isSpent();
        return new Analysis(isOutOfTime ? Shrinking.OUT_OF_TIME : shrinking,
                isAffordable ? runs.of(first, tests, reductions) : Map.of());
    }

    private static Watch watch(RunOptions options) {
        return options.recording().map(RecordingPlan::watch).orElse(Watch.NONE);
    }

    private Map<String, Reduction> reductions(SeedProcess jvm, RunResult first, Set<String> tests, RunOptions planned) {
        var watch = watch(planned);
        var end = jvm.cpuNanos() + SEARCH_NANOS;
        var reductions = new Reductions(trial, trial.plan().options(first.seed()),
                (subject, options) -> run(jvm, subject, options.recording()
                        .map(what -> options.recorded(what.watching(watch))).orElse(options)),
                () -> budget.isSpent() || jvm.cpuNanos() > end);
        return !first.tests().isEmpty() ? reductions.of(tests)
                : reductions.of(trial.subject(), first, PlanFile.read(planned.planFile().orElseThrow()))
                        .map(less -> Map.of(Again.WHOLE, less))
                        .orElse(Map.of());
    }

    /** To look at each place would take long; a lost run does not say where it would end. */
    private static long placesFrom(RunResult first) {
        var failed = first.tests().values().stream().flatMap(test -> test.moment().stream()).mapToLong(Moment::steps)
                .min().orElse(first.steps());
        return LostSeed.is(first) ? Long.MAX_VALUE : failed - PLACES;
    }

    private RunResult run(SeedProcess jvm, Subject subject, RunOptions options) {
        try {
            return jvm.run(subject, options);
        } catch (ProcessDied death) {
            return LostSeed.result(options.seed(), ENDED.formatted(death.getMessage()));
        }
    }

    private static boolean isSame(RunResult first, RunResult again) {
        return first.hash() == again.hash() || LostSeed.is(first) || LostSeed.is(again);
    }

    private Again withoutJvm(RunResult first, RunOptions options, String why) {
        if (!canRunHere(first)) {
            return Again.never(isHarmful(first) ? STUCK.formatted(why) : why);
        }
        var again = runHere(options);
        return Again.here(again, why).differing(isSame(first, again) ? Optional.empty()
                : outlined(first, again, List.of(new Sides(trial, first.seed()).here())));
    }

    private boolean canRunHere(RunResult first) {
        return !isHarmful(first) && !trial.needsOtherJvm();
    }

    /** Whether running it in this JVM could leave a thread behind, or end this JVM. */
    private static boolean isHarmful(RunResult first) {
        return LostSeed.is(first) || first.tainted();
    }

    /** This JVM has a history, which may be what matters. */
    private Optional<Divergence> divergence(RunResult first, RunResult again) {
        if (!canRunHere(first)) {
            return outlined(first, again, List.of());
        }
        var sides = new Sides(trial, first.seed());
        return Sides.search(sides.here(), sides.fresh()).or(sides::searchInCrowds)
                .or(() -> outlined(first, again, List.of(sides.here())));
    }

    private static Optional<Divergence> outlined(RunResult first, RunResult again, List<Side> sides) {
        return Outlines.difference(new Outlines.Run("the first run", first), new Outlines.Run("the second run", again),
                sides);
    }
}

package dev.detsim.runner.explain;

import dev.detsim.RunResult;
import dev.detsim.core.plan.Printing;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.trace.Ending;
import dev.detsim.core.trace.Moment;
import dev.detsim.core.trace.RecordingPlan;
import dev.detsim.core.trace.Watch;
import dev.detsim.runner.common.ClassFiles;
import dev.detsim.runner.explain.shrink.NoResultException;
import dev.detsim.runner.finding.Failure;
import dev.detsim.runner.jvm.Conditions;
import dev.detsim.runner.jvm.Divergence;
import dev.detsim.runner.plan.Trial;
import dev.detsim.runner.run.RunFiles;
import dev.detsim.runner.run.Sweep;
import dev.detsim.runner.sweep.LostSeed;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs a failing seed again with its events recorded. CI builds and {@code detsim.check} use a fresh JVM, which shows that the seed alone causes
 * the failure.
 *
 * @param files the files that get the replay's events, plan and disks
 */
record Replayer(Trial trial, RunResult first, Experiments experiments, RunFiles files) {
    /** Number of final steps for which source locations are recorded. */
    private static final int LOCATED_STEPS = 1000;
    /** A few runs with fewer steps than this are too short for the optimizing compiler. */
    private static final long FEW_STEPS = 2_000_000;
    /** Number of a seed's failures whose failing lines are searched for fields to watch. */
    private static final int INSPECTED_FAILURES = 4;
    private static final String LOCAL = "this is a local build";

    /**
     * The result of the stage.
     *
     * @param isVerified whether the JVM of the experiments has reproduced the failure
     * @param plan       the plan of the replay; blank unless it is needed for shrinking
     * @param watch      the fields whose writes were recorded
     */
    record Replayed(Replay replay, boolean isVerified, String plan, Watch watch) {
        static Replayed unverified(Replay replay) {
            return new Replayed(replay, false, "", Watch.NONE);
        }
    }

    /** Returns whether the run hangs or ends its JVM, so that it gets no experiments but the replay. */
    static boolean isUnsafe(RunResult run) {
        return LostSeed.is(run) || Sweep.isStuck(run);
    }

    /** Replays the seed. Unless that verifies the failure, later experiments run in this JVM. */
    Replayed replay() {
        trial.say("replaying seed " + first.seed());
        var options = options(files);
        var replayed = inThisFreshJvm(options).orElseGet(() -> inBestJvm(options));
        if (!replayed.isVerified()) {
            experiments.useThisJvm();
        }
        return replayed.replay().run().filter(run -> !isSame(run)).isEmpty() ? replayed
                : Replayed.unverified(replayed.replay().repeatedBy(repeatHere()));
    }

    /** A JVM that was started for this seed is as good as a new one, and saves seconds. */
    private Optional<Replayed> inThisFreshJvm(RunOptions options) {
        if (trial.isShrunk() || !trial.around().isFresh() || !canRunHere() || files.disks().isPresent()) {
            return Optional.empty();
        }
        experiments.useThisJvm();
        return Optional.of(experiments.replayHere(options, false)).filter(replay -> first.isSameAs(replay.run()))
                .map(replay -> checked(Replay.inFreshJvm(replay.run(), Optional.empty()), replay, options));
    }

    private Replayed inBestJvm(RunOptions options) {
        try {
            var notForkable = trial.subject().whyNotForkable();
            if (notForkable.isEmpty()) {
                return inJvmOfSweep(options).orElseGet(() -> inNewJvm(options));
            }
            var _ = experiments.stages().requireTime();
            return withoutFork(options, notForkable.get(), true);
        } catch (NoResultException e) {
            return withoutFork(options, String.valueOf(e.getMessage()), false);
        }
    }

    /** A local build saves the start of a JVM. If the run differs here, a fresh JVM helps to find out why. */
    private Optional<Replayed> inJvmOfSweep(RunOptions options) {
        if (!trial.around().isLocal() || trial.settings().execution().check() > 0 || !canRunHere()
                || trial.settings().execution().forks().isPresent() || isUnsafe(first) || files.disks().isPresent()) {
            return Optional.empty();
        }
        var _ = experiments.stages().requireTime();
        experiments.useThisJvm();
        return Optional.of(experiments.replayHere(options, needsPlan())).filter(replay -> first.isSameAs(replay.run()))
                .map(replay -> checked(Replay.here(replay.run(), LOCAL, Optional.empty()), replay, options));
    }

    private Replayed inNewJvm(RunOptions options) {
        experiments.useFreshJvm(conditions());
        var replay = experiments.replay(first, options, needsPlan());
        return checked(
                Replay.inFreshJvm(replay.run(), isSame(replay.run()) ? Optional.empty() : divergence(replay.run())),
                replay, options);
    }

    /** The JVM makes only a few runs, unless it has to shrink the failure too. */
    private Conditions conditions() {
        boolean isBrief = first.steps() < FEW_STEPS && !LostSeed.is(first) && experiments.isWarm();
        return isBrief ? trial.withPlanOptions(Conditions.SAME_BRIEFLY) : trial.fresh();
    }

    /** This JVM verifies only a failure that no other one can run. */
    private Replayed withoutFork(RunOptions options, String reason, boolean isOnlyJvm) {
        if (!canRunHere()) {
            return Replayed.unverified(
                    Replay.never(first.tainted() ? "a thread of the simulation could not be stopped, and " + reason
                            : reason));
        }
        experiments.useThisJvm();
        var replay = experiments.replayHere(options, isOnlyJvm && needsPlan());
        var here = Replay.here(replay.run(), reason,
                isSame(replay.run()) ? Optional.empty()
                        : experiments.compareOutlines(trial, first, replay.run(), true));
        return isOnlyJvm ? checked(here, replay, options) : Replayed.unverified(here);
    }

    private Replayed checked(Replay described, Experiments.Planned replay, RunOptions options) {
        return new Replayed(described, isSame(replay.run()), replay.plan(),
                options.recording().map(RecordingPlan::watch).orElse(Watch.NONE));
    }

    private boolean needsPlan() {
        return trial.isShrunk() && !isUnsafe(first);
    }

    /** Runs a seed whose replay diverged once more in this JVM. If that diverges too, the event file gets what the sweep has kept. */
    private Optional<RunResult> repeatHere() {
        var repeated = Optional.of(first).filter(_ -> canRunHere())
                .map(_ -> experiments.replayHere(options(files.withoutDisks()), false).run()).filter(first::isSameAs);
        if (repeated.isEmpty()) {
            var failure = first.failure().map(thrown -> new Ending.Failed(first.steps(), thrown.toString()));
            var test = trial.plan().options(first.seed()).plan().test();
            files.events().ifPresent(file -> first.recording().writeTo(file, test, first.seed(), failure));
        }
        return repeated;
    }

    private Optional<Divergence> divergence(RunResult replay) {
        return Optional.of(first).filter(_ -> canRunHere())
                .flatMap(_ -> experiments.searchDivergence(trial, first.seed()))
                .or(() -> experiments.compareOutlines(trial, first, replay, canRunHere()));
    }

    private RunOptions options(RunFiles targets) {
        return targets.keeping(suspectFields())
                .reported(trial.plan().options(first.seed()).shown(Printing.NOTHING), firstLocatedStep());
    }

    /** Returns the fields that the failing lines read, because their last writes may explain the failure. */
    private List<String> suspectFields() {
        var classes = new ClassFiles(trial.subject().type().getClassLoader());
        var tests = first.tests().values().stream().flatMap(test -> test.failure().stream());
        return Stream.concat(first.failure().stream(), tests).limit(INSPECTED_FAILURES)
                .flatMap(thrown -> FailingLines.fields(classes, Failure.places(thrown)).stream()).distinct().toList();
    }

    /** Locating every step would be slow. A lost seed gets no locations, because its length is unknown. */
    private long firstLocatedStep() {
        long failed = first.tests().values().stream().flatMap(test -> test.moment().stream()).mapToLong(Moment::steps)
                .min().orElse(first.steps());
        return LostSeed.is(first) ? Long.MAX_VALUE : failed - LOCATED_STEPS;
    }

    private boolean isSame(RunResult replay) {
        return first.hash() == replay.hash() || LostSeed.is(first);
    }

    /** In this JVM, a run must not leave a thread behind, or end the JVM. */
    private boolean canRunHere() {
        return !LostSeed.is(first) && !first.tainted() && !trial.needsOtherJvm();
    }
}

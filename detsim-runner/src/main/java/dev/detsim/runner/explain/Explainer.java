package dev.detsim.runner.explain;

import dev.detsim.ErrorHandlingError;
import dev.detsim.RunResult;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.trace.RunStatus;
import dev.detsim.runner.common.Deadline;
import dev.detsim.runner.common.exchange.Diagnosis;
import dev.detsim.runner.explain.StageGap.Reason;
import dev.detsim.runner.explain.shrink.RacingPair;
import dev.detsim.runner.explain.shrink.Reduction;
import dev.detsim.runner.finding.Evidence;
import dev.detsim.runner.finding.Failure;
import dev.detsim.runner.finding.FailureFiles;
import dev.detsim.runner.finding.Occurrence;
import dev.detsim.runner.finding.PassingRuns;
import dev.detsim.runner.finding.Rarity;
import dev.detsim.runner.finding.TestRecord;
import dev.detsim.runner.option.Mode;
import dev.detsim.runner.plan.Trial;
import dev.detsim.runner.run.RunContext;
import dev.detsim.runner.run.RunFiles;
import dev.detsim.runner.run.Tally;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Explains the tests that one finding has failed, one after the other. The caller reports each before it asks for the next. */
public final class Explainer implements AutoCloseable {
    private final Request request;
    private final RunContext context;
    private final Grouping grouping;
    private final Stages stages;
    private final Experiments experiments;
    /** The run to explain, after the stage that all tests share. */
    private @Nullable RunResult found;
    private Replayer.@Nullable Replayed replayed;
    private boolean hasMinimalPlan;

    /**
     * What to explain.
     *
     * @param trial  the trial that repeats the finding
     * @param tests  the IDs of the tests that get a report
     * @param others further failing seeds, which the report mentions; absent if the input of a property is not to be shrunk
     * @param files  the files that the user has asked for
     * @param isLate whether a budget leaves no time to repeat the run
     */
    public record Request(Occurrence finding, Trial trial, List<String> tests, Optional<List<RunResult>> others,
            RunFiles files, boolean isLate) {
    }

    /** Creates an explainer whose experiments end with {@code time}, or at the deadline in real time. */
    public Explainer(Request request, RunContext context, Grouping grouping, ExplanationTime time, Deadline realTime) {
        this.request = request;
        this.context = context;
        this.grouping = grouping;
        stages = new Stages(request.trial(), time, realTime, context.isCanceled());
        experiments = new Experiments(request.trial(), request.finding().run(), context, stages);
        found = whyNotRepeated().isPresent() ? request.finding().run() : null;
    }

    /** A run that has failed and was then cut off is not repeated, because it might never end. */
    private Optional<String> whyNotRepeated() {
        if (request.finding().run().status() == RunStatus.CUT_OFF) {
            return Optional.of("detsim.budget has cut the run off after its failure");
        }
        return Optional.of("detsim.budget leaves no time for this finding").filter(_ -> request.isLate());
    }

    /** Takes a test through all stages. Returns empty if the finding of a search has passed when it was repeated. */
    public Optional<ExplainedFailure> explain(String id) {
        var run = input();
        var test = new FailedTest(InputShrinker.withInputOf(run, request.trial()), run, id);
        if ((!run.tainted() && !Tally.hasFailed(run.of(id))) || (test.isPlain() && !run.tests().containsKey(id))) {
            return Optional.empty();
        }
        var known = stages.run(Stage.CLASSIFICATION, () -> grouping.knownException(test, experiments));
        if (known.isPresent()) {
            return Optional.of(withoutExperiments(test, known.get()));
        }
        var replay = replay(test);
        if (run.failure().flatMap(ErrorHandlingError::bugOf).isPresent()) {
            // One error is minimal already, and the failure's message names its cause.
            whyNotShrunk(test, replay).ifPresent(stages::add);
            return Optional.of(explained(test, new Explanation(failure(test), id,
                    replay.replay().map(test::view), Optional.empty(), Optional.empty(),
                    Optional.of(Diagnosis.Category.FAULT.alone()), stages.takeGaps(), Optional.empty(), Rarity.UNKNOWN),
                    Optional.empty()));
        }
        var passing = passingSeeds(test, replay);
        var skipped = whyNotShrunk(test, replay);
        var classifier = classifier(test, replay);
        var search = new TriggerSearch(test, experiments, replay);
        var races = new RaceSearch(search, classifier.isPresent() && grouping.includes(id)
                && replay.replay().run().filter(run::isSameAs).isPresent());
        skipped.ifPresent(stages::add);

        var early = classifier.flatMap(own -> classify(own::beforeShrinking));
        boolean shrinks = skipped.isEmpty() && early.filter(certain -> certain.category().needsNoTrigger()).isEmpty()
                && !(grouping.maySkipShrinking() && grouping.isRepeat(id, stages.run(Stage.GROUPING, races::bisect)));
        var trigger = (shrinks ? stages.run(Stage.SHRINKING, search::shrink) : Optional.<TriggerSearch.Found>empty())
                .map(shrunk -> stages.run(Stage.CAUSE, () -> search.withCause(shrunk), _ -> shrunk.trigger()))
                .filter(minimal -> minimal.isInformative() || !minimal.isDone())
                .map(minimal -> test.isPlain() ? minimal.of(id) : minimal);
        var diagnosis = early.or(() -> classifier.flatMap(own -> classify(() -> own.afterShrinking(trigger))));
        var race = stages.run(Stage.GROUPING, () -> races.complete(trigger, diagnosis));
        var details = replay.isVerified() && !Replayer.isUnsafe(run) && !grouping.isRepeat(id, race)
                ? stages.run(Stage.DETAILS,
                        () -> new DetailedRuns(test, experiments, replay.watch(), skipped.isEmpty()).of(trigger))
                : Optional.<DetailedRun>empty();

        trigger.ifPresent(this::saveMinimalPlan);
        var loader = test.trial().subject().type().getClassLoader();
        return Optional.of(explained(test,
                new Explanation(failure(test), id, replay.replay().map(test::view), trigger,
                        details, diagnosis.map(own -> NeededDelay.refined(own, trigger, race, loader)),
                        stages.takeGaps(), Optional.empty(),
                        new Rarity(List.of(passing, experiments.passing()))),
                race));
    }

    /** A search makes its runs without output, and may steer them in ways that a plan only imitates. Its finding therefore runs again. */
    private RunResult input() {
        if (found == null) {
            var finding = request.finding();
            found = !finding.isOfSweep()
                    ? stages.run(Stage.REPLAY, () -> experiments.repeat(finding), _ -> finding.run())
                    : stages.run(Stage.INPUT, () -> request.others()
                            .map(others -> InputShrinker.shrink(request.trial(), finding.run(), others, experiments)))
                            .orElse(finding.run());
        }
        return found;
    }

    private Replayer.Replayed replay(FailedTest test) {
        if (replayed == null) {
            saveOutput(test);
            replayed = whyNotRepeated().map(reason -> Replayer.Replayed.unverified(Replay.never(reason)))
                    .orElseGet(() -> stages.run(Stage.REPLAY,
                            new Replayer(test.trial(), test.run(), experiments, request.files())::replay,
                            reason -> Replayer.Replayed.unverified(Replay.never(reason))));
        }
        return replayed;
    }

    private PassingRuns passingSeeds(FailedTest test, Replayer.Replayed replay) {
        var ofSweep = context.record().passingSeeds();
        return !replay.isVerified() || Replayer.isUnsafe(test.run()) ? ofSweep
                : stages.run(Stage.COMPARISON, () -> new FurtherSeeds(test, experiments).orElse(ofSweep), _ -> ofSweep);
    }

    private static Optional<StageGap> whyNotShrunk(FailedTest test, Replayer.Replayed replayed) {
        var replay = replayed.replay();
        if (!replayed.isVerified()) {
            return skipped(Reason.SKIPPED,
                    replay.remark().filter(_ -> replay.run().stream().allMatch(test.run()::isSameAs))
                            .orElse("no fresh JVM reproduced the run"));
        }
        if (Replayer.isUnsafe(test.run())) {
            return skipped(Reason.SKIPPED, "the run hangs or ends its JVM");
        }
        // The advice for a single seed does not suit a plan, whose seed may pass without it.
        return test.trial().isShrunk() ? Optional.empty()
                : test.trial().settings().mode() instanceof Mode.PlanReplay
                        ? skipped(Reason.SKIPPED, "the run repeats a saved plan")
                        : skipped(Reason.SINGLE_SEED, "only one seed was to run");
    }

    private static Optional<StageGap> skipped(Reason reason, String text) {
        return Optional.of(new StageGap(Stage.SHRINKING, reason, text));
    }

    /** If no fresh JVM has reproduced the failure of a plain test, runs in this JVM still classify it. */
    private Optional<Classifier> classifier(FailedTest test, Replayer.Replayed replay) {
        var trial = test.trial();
        var options = trial.settings().execution();
        boolean canRunHere =
                !request.isLate() && !options.explain().isZero() && options.forks().isEmpty() && !trial.needsOtherJvm()
                        && !test.run().tainted();
        var passingSeed = context.record().evidence().getOrDefault(test.id(), Evidence.NONE).passingSeed();
        return Optional
                .of(new Classifier(test, experiments, request.tests().size() > 1 ? trial.subject() : test.subject(),
                        passingSeed))
                .filter(_ -> trial.isShrunk() && !Replayer.isUnsafe(test.run()) && (replay.isVerified() || canRunHere));
    }

    private Optional<Diagnosis> classify(Supplier<Optional<Diagnosis>> experiment) {
        return stages.run(Stage.CLASSIFICATION, experiment,
                reason -> Optional.of(Diagnosis.Category.UNKNOWN.with(reason)));
    }

    private void saveMinimalPlan(Reduction minimal) {
        if (!hasMinimalPlan) {
            hasMinimalPlan = true;
            request.files().replacePlan(minimal.plan());
        }
    }

    /** Returns the failure as the test saw it. Only a report on the whole subject mentions other seeds. */
    private Failure failure(FailedTest test) {
        var others = request.others().orElse(List.of()).stream()
                .filter(other -> !test.isPlain() && other.seed() != test.run().seed());
        return Failure.of(request.trial(), test.view(test.run()), others.toList());
    }

    /** Saves the nodes' output. This comes first, because the experiments take a while and may be interrupted. */
    private static void saveOutput(FailedTest test) {
        var around = test.trial().around();
        var printed = test.run().recording().printed();
        if (!printed.isEmpty()
                && !FailureFiles.of(around.replays(), test.trial().subject(), test.run().seed(), TestRecord.WHOLE)
                        .map(own -> own.saveOutput(printed)).orElse(false)) {
            printed.forEach(piece -> piece.to(around.console().out(), around.console().err()));
        }
    }

    /** Refers to the report of another test with the same exception. */
    private ExplainedFailure withoutExperiments(FailedTest test, ReportedCauses.Entry known) {
        saveOutput(test);
        var shared = known.report();
        var explanation =
                Explanation.withoutRuns(failure(test), test.id(), "it has the same cause as " + shared.test());
        return new ExplainedFailure(explanation.classifiedAs(known.diagnosis()), Optional.of(shared.cause()),
                Optional.of(shared), plan(test));
    }

    private ExplainedFailure explained(FailedTest test, Explanation explanation, Optional<RacingPair> race) {
        var cause = grouping.causeOf(explanation, race);
        // Only a test's own report says that its replay has diverged.
        var shared = cause.filter(_ -> explanation.isDeterministic())
                .flatMap(known -> grouping.earlier(test.id(), known)).map(ReportedCauses.Entry::report);
        return new ExplainedFailure(explanation, shared.map(SharedReport::cause).or(() -> cause), shared, plan(test));
    }

    private String plan(FailedTest test) {
        return test.run().recording().input().filter(input -> !input.sample().isEmpty())
                .map(_ -> PlanText.of(test.options().plan(), test.view(test.run())))
                .orElseGet(() -> request.finding().planFor(test.id()));
    }

    @Override
    public void close() {
        experiments.close();
    }
}

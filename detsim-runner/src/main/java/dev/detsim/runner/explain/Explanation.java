package dev.detsim.runner.explain;

import dev.detsim.RunResult;
import dev.detsim.core.trace.Recording;
import dev.detsim.runner.common.Plain;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.common.exchange.Diagnosis;
import dev.detsim.runner.explain.shrink.Reduction;
import dev.detsim.runner.finding.Failure;
import dev.detsim.runner.finding.FailureMessage;
import dev.detsim.runner.finding.Rarity;
import dev.detsim.runner.finding.TestRecord;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Everything that is known about the failure of one test. Reports read nothing else. Each run is as that test saw it.
 *
 * @param test           the ID of the test, or {@link TestRecord#WHOLE}
 * @param trigger        the result of shrinking
 * @param classification the class that experiments have found
 * @param gaps           the reasons why stages are incomplete
 * @param keepCommand    the command that turns the failure into a regression test
 * @param rarity         the passing runs with which its symptoms are compared
 */
public record Explanation(Failure failure, String test, Replay replay, Optional<Reduction> trigger,
        Optional<DetailedRun> details, Optional<Diagnosis> classification, List<StageGap> gaps,
        Optional<String> keepCommand, Rarity rarity) {

    /** Returns the explanation of a failure that was not replayed, for a reason that completes "because". */
    public static Explanation withoutRuns(Failure failure, String test, String reason) {
        return new Explanation(failure, test, Replay.never(reason), Optional.empty(), Optional.empty(),
                Optional.empty(), List.of(new StageGap(Stage.SHRINKING, StageGap.Reason.SKIPPED, reason)),
                Optional.empty(), Rarity.UNKNOWN);
    }

    /** Returns a copy with a class. */
    public Explanation classifiedAs(Diagnosis found) {
        return new Explanation(failure, test, replay, trigger, details, Optional.of(found), gaps, keepCommand, rarity);
    }

    /** Returns a copy with the command that keeps the failure. */
    public Explanation keptBy(Optional<String> command) {
        return new Explanation(failure, test, replay, trigger, details, classification, gaps, command, rarity);
    }

    public Subject subject() {
        return failure.test();
    }

    /** Returns the run that has failed the test. */
    public RunResult first() {
        return failure.first();
    }

    /** Returns false if the replay has diverged from the first run. */
    public boolean isDeterministic() {
        return replay.run().map(first()::isSameAs).orElse(true);
    }

    /** Returns whether shrinking was attempted. */
    public boolean wasShrunk() {
        return gapsOf(Stage.SHRINKING).noneMatch(StageGap::isSkipped);
    }

    /** Returns the class of the failure, as far as a diverging replay leaves it valid. */
    public Optional<Diagnosis> diagnosis() {
        return classification.or(() -> subject().orderDependence().map(Diagnosis.Category.TEST_ORDER::with))
                .filter(found -> isDeterministic() || found.category().needsNoTrigger())
                .map(found -> found.category().needsNoTrigger() ? found : found.after(subject().before()));
    }

    /** Returns the reasons why a stage is incomplete. */
    public Stream<StageGap> gapsOf(Stage stage) {
        return gaps.stream().filter(gap -> gap.stage() == stage);
    }

    /** Returns a run that is the same as the first, and is recorded if there is such a run. */
    public RunResult shown() {
        return (isDeterministic() ? replay.run() : replay.repetition()).orElse(first());
    }

    /** Returns the trigger, with the operations that a workload blames. */
    public Optional<Reduction> reduction() {
        return trigger.filter(_ -> isDeterministic()).map(minimal -> minimal.including(
                details.map(detailed -> detailed.run().recording().evidence().suspects()).orElse(List.of())));
    }

    /** Returns the run whose events the report shows: the minimal one if it was recorded, in as much detail as possible. */
    public RunResult toldRun() {
        return details.map(DetailedRun::run).or(this::recordedMinimalRun).orElseGet(this::shown);
    }

    /** Returns whether that run has less than the first run had. */
    public boolean tellsMinimalRun() {
        return reduction().filter(minimal -> !minimal.isUnchanged()).isPresent()
                && (details.isPresent() || recordedMinimalRun().isPresent());
    }

    private Optional<RunResult> recordedMinimalRun() {
        return reduction().map(Reduction::run).filter(run -> !run.events().isEmpty());
    }

    /** Returns the recording of {@link #toldRun}. */
    public Recording told() {
        return toldRun().recording();
    }

    /** Returns the lines about threads that could not be stopped, except a thread whose stack is in the message. */
    public List<String> leftovers() {
        var message = new FailureMessage(shown()).text();
        return shown().leftovers().stream().filter(left -> !message.contains(left.state()))
                .flatMap(left -> (Plain.name(left.thread()) + ": " + left.state()).lines()).toList();
    }
}

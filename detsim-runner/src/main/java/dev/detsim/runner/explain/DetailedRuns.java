package dev.detsim.runner.explain;

import dev.detsim.RunResult;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.trace.RecordingPlan;
import dev.detsim.core.trace.Watch;
import dev.detsim.runner.explain.shrink.NoResultException;
import dev.detsim.runner.explain.shrink.RacingPair;
import dev.detsim.runner.explain.shrink.Reducer;
import dev.detsim.runner.explain.shrink.Reduction;
import dev.detsim.runner.finding.Failure;
import dev.detsim.runner.finding.FailureFiles;
import dev.detsim.runner.finding.TestRecord;
import dev.detsim.runner.jvm.RemoteThrowable;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs a failure and its nearest passing run once more, to record their histories and to write the trace viewer page. This is the last stage,
 * because it instruments all of the project's classes until the next test starts.
 *
 * @param wasShrunk whether shrinking was attempted, which decides the name of the page
 */
record DetailedRuns(FailedTest test, Experiments experiments, Watch watch, boolean wasShrunk) {
    /** The number of innermost frames of a failing or racing thread whose classes are traced. */
    private static final int SUSPECT_FRAMES = 4;

    /** Returns the detailed run of the trigger, or else of the seed; empty if it no longer fails in the same way. */
    Optional<DetailedRun> of(Optional<Reduction> trigger) {
        return trigger.isPresent() ? ofMinimal(trigger.get()) : ofSeed();
    }

    /** All tests of the seed share this run and its page. */
    private Optional<DetailedRun> ofSeed() {
        var page = page(TestRecord.WHOLE);
        var options = test.options().recorded(recording(test.run(), Optional.empty(), page));
        return Optional.of(experiments.run(test.trial().subject(), options)).filter(test.run()::isSameAs)
                .map(run -> new DetailedRun(test.view(run), page, Optional.empty()));
    }

    private Optional<DetailedRun> ofMinimal(Reduction minimal) {
        var plan = minimal.cause().pair().map(RacingPair::failing).orElseGet(() -> PlanText.parse(minimal.plan()));
        var page = page(test.id());
        return Optional.of(run(plan, minimal, page)).filter(test::failsAlikeIn)
                .map(run -> new DetailedRun(test.view(run), page,
                        minimal.cause().passing().flatMap(nearest -> passing(nearest, minimal)
                                .map(other -> new DetailedRun.Twins(PlanText.of(plan, run), PlanText.of(nearest, other),
                                        other)))));
    }

    /** The failing run is worth showing without the passing one. */
    private Optional<RunResult> passing(RunPlan nearest, Reduction minimal) {
        return NoResultException.orEmpty(() -> run(nearest, minimal, Optional.empty())).filter(test::passesIn);
    }

    private RunResult run(RunPlan plan, Reduction minimal, Optional<Path> page) {
        return experiments.run(test.subject(),
                test.options().planned(plan).recorded(recording(minimal.run(), minimal.cause().pair(), page)));
    }

    private Optional<Path> page(String owner) {
        var trial = test.trial();
        var replays = FailureFiles.destination(trial.around().replays(), trial.settings().mode(), wasShrunk);
        return FailureFiles.of(replays, trial.subject(), test.run().seed(), owner).map(FailureFiles::page);
    }

    private RecordingPlan recording(RunResult expected, Optional<RacingPair> pair, Optional<Path> page) {
        return new RecordingPlan(expected.steps() - Reducer.LOCATED_STEPS, page.map(Path::toString),
                watch.tracing(suspects(expected, pair))
                        .following(expected.failure().map(RemoteThrowable::messageOf).flatMap(NamedValue::in)));
    }

    /** Returns the classes in which the run was delayed, raced or failed. If they belong to a library, the bug may be there. */
    private static List<String> suspects(RunResult run, Optional<RacingPair> race) {
        // Two writes to sockets race at their server, so the client library has no part in the bug.
        var pair = race.filter(both -> !isOfSocket(both.first().action()) || !isOfSocket(both.second().action()));
        var delayed = run.events().stream().flatMap(event -> event.interruption().stream())
                .filter(location -> !isOfSocket(location.jdkCall()))
                .flatMap(location -> location.frame().stream());
        var stacks = Stream.concat(run.failure().map(Failure::places).stream(),
                pair.stream().flatMap(both -> Stream.of(both.first().frames(), both.second().frames())));
        var frames = Stream.concat(delayed, stacks.flatMap(stack -> stack.stream().limit(SUSPECT_FRAMES)));
        return Stream.concat(frames.map(StackTraceElement::getClassName),
                pair.stream().flatMap(both -> both.classes().stream())).distinct().toList();
    }

    private static boolean isOfSocket(Optional<String> call) {
        return call.filter(name -> name.contains("Socket")).isPresent();
    }
}

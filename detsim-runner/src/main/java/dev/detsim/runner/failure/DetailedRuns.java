package dev.detsim.runner.failure;

import dev.detsim.RunResult;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.Printing;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.trace.RecordingPlan;
import dev.detsim.core.trace.Watch;
import dev.detsim.runner.identity.FailureIdentity;
import dev.detsim.runner.jvm.RemoteThrowable;
import dev.detsim.runner.report.Analysis.DetailedRun;
import dev.detsim.runner.report.Analysis.Twins;
import dev.detsim.runner.report.Failure;
import dev.detsim.runner.report.Failure.Again;
import dev.detsim.runner.report.FailureFiles;
import dev.detsim.runner.report.NamedValue;
import dev.detsim.runner.shrink.RacingPair;
import dev.detsim.runner.shrink.Reducer;
import dev.detsim.runner.shrink.Reduction;
import dev.detsim.runner.trial.Trial;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Runs a failure and its passing twin once more, to record their histories and to write the trace viewer page. This comes after replaying and
 * shrinking, because it instruments all of the project's classes.
 */
final class DetailedRuns {
    /** The number of innermost frames of a failing or racing thread whose classes are traced. */
    private static final int SUSPECT_FRAMES = 4;

    private final Trial trial;
    private final Reductions.Runner runner;
    private final Watch watch;
    private final BooleanSupplier isOutOfTime;
    private boolean hasRun;

    DetailedRuns(Trial trial, Reductions.Runner runner, Watch watch, BooleanSupplier isOutOfTime) {
        this.trial = trial;
        this.runner = runner;
        this.watch = watch;
        this.isOutOfTime = isOutOfTime;
    }

    /** Returns the detailed runs of the tests that {@code first} failed. A run that no longer fails in the same way is left out. */
    Map<String, DetailedRun> of(RunResult first, Set<String> tests, Map<String, Reduction> reductions) {
        var runs = new HashMap<String, DetailedRun>();
        var options = trial.plan().options(first.seed()).shown(Printing.NOTHING);
        reductions.forEach((test, minimal) -> ofMinimal(test, options, minimal).ifPresent(run -> runs.put(test, run)));
        var others = (first.tests().isEmpty() ? Set.of(Again.WHOLE) : tests).stream()
                .filter(test -> !reductions.containsKey(test)).toList();
        if (!others.isEmpty()) {
            var page = page(Again.WHOLE, first);
            run(Again.WHOLE, options.recorded(recording(first, Optional.empty(), page))).filter(first::isSameAs)
                    .ifPresent(run -> others
                            .forEach(test -> runs.put(test, new DetailedRun(run, page, Optional.empty()))));
        }
        return runs;
    }

    private Optional<DetailedRun> ofMinimal(String test, RunOptions options, Reduction minimal) {
        var pair = minimal.cause().pair();
        var plan = pair.map(RacingPair::failing).orElseGet(() -> PlanText.parse(minimal.plan()));
        var page = page(test, minimal.run());
        return run(test, options.planned(plan).recorded(recording(minimal.run(), pair, page)))
                .filter(run -> FailureIdentity.of(trial.subject()).areSame(run.of(test), minimal.run()))
                .map(run -> new DetailedRun(run, page, minimal.cause().passing().flatMap(
                        twin -> run(test,
                                options.planned(twin).recorded(recording(minimal.run(), pair, Optional.empty())))
                                .filter(other -> other.of(test).passed())
                                .map(other -> new Twins(PlanText.of(plan, run), PlanText.of(twin, other), other)))));
    }

    private Optional<Path> page(String test, RunResult run) {
        var replays = FailureFiles.destination(trial.around().replays(), trial.settings().mode(),
                Shrinker.feasibility(trial, run));
        return FailureFiles.of(replays, trial.subject(), run.seed(), test).map(FailureFiles::page);
    }

    private RecordingPlan recording(RunResult expected, Optional<RacingPair> pair, Optional<Path> page) {
        return new RecordingPlan(expected.steps() - Reducer.LOCATED_STEPS, page.map(Path::toString),
                watch.tracing(suspects(expected, pair))
                        .following(expected.failure().map(RemoteThrowable::messageOf).flatMap(NamedValue::in)));
    }

    private Optional<RunResult> run(String test, RunOptions options) {
        // The first run is always made: with a slow framework, shrinking alone uses up the time.
        if (hasRun && isOutOfTime.getAsBoolean()) {
            return Optional.empty();
        }
        hasRun = true;
        try {
            return Optional.of(
                    runner.run(test.equals(Again.WHOLE) ? trial.subject() : trial.subject().endingWith(test), options));
        } catch (RuntimeException e) {
            trial.around().console().err().println("detsim: warning: the report of seed " + options.seed()
                    + " has no reads and writes, because recording them failed: " + e);
            return Optional.empty();
        }
    }

    /** Returns the classes in which the run was delayed, raced or failed. If they belong to a library, the bug may be there. */
    private static List<String> suspects(RunResult run, Optional<RacingPair> pair) {
        var delayed = run.events().stream().flatMap(event -> event.interruption().stream())
                .flatMap(location -> location.frame().stream());
        var stacks = Stream.concat(run.failure().map(Failure::places).stream(),
                pair.stream().flatMap(both -> Stream.of(both.first().frames(), both.second().frames())));
        var frames = Stream.concat(delayed, stacks.flatMap(stack -> stack.stream().limit(SUSPECT_FRAMES)));
        return Stream.concat(frames.map(StackTraceElement::getClassName),
                pair.stream().flatMap(both -> both.classes().stream())).distinct().toList();
    }
}

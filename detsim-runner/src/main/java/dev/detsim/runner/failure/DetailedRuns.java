package dev.detsim.runner.failure;

import dev.detsim.RunResult;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.Printing;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.trace.RecordingPlan;
import dev.detsim.core.trace.Watch;
import dev.detsim.runner.jvm.RemoteThrowable;
import dev.detsim.runner.report.Analysis.DetailedRun;
import dev.detsim.runner.report.Failure;
import dev.detsim.runner.report.Failure.Again;
import dev.detsim.runner.report.FailureFiles;
import dev.detsim.runner.shrink.Reduction;
import dev.detsim.runner.sweep.Subject;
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
 * Runs a failure once more to record its reads and writes, and to write its trace viewer page. This comes after replaying and shrinking,
 * because it instruments all of the project's classes.
 */
final class DetailedRuns {
    /** In a longer run, only the last steps get source locations, which take some microseconds each. */
    private static final long LOCATED_STEPS = 20_000;
    private static final int FAILING_FRAMES = 3;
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
        reductions.forEach((test, minimal) -> run(test, options.planned(PlanText.parse(minimal.plan())), minimal.run())
                .filter(detailed -> symptom(detailed.run().of(test)).equals(symptom(minimal.run())))
                .ifPresent(detailed -> runs.put(test, detailed)));
        var others = (first.tests().isEmpty() ? Set.of(Again.WHOLE) : tests).stream()
                .filter(test -> !reductions.containsKey(test)).toList();
        if (!others.isEmpty()) {
            run(Again.WHOLE, options, first).filter(detailed -> first.isSameAs(detailed.run()))
                    .ifPresent(detailed -> others.forEach(test -> runs.put(test, detailed)));
        }
        return runs;
    }

    private Optional<DetailedRun> run(String test, RunOptions options, RunResult expected) {
        // The first run is always made: with a slow framework, shrinking alone uses up the time.
        if (hasRun && isOutOfTime.getAsBoolean()) {
            return Optional.empty();
        }
        hasRun = true;
        Subject subject = test.equals(Again.WHOLE) ? trial.subject() : trial.subject().endingWith(test);
        var page = FailureFiles.of(trial.around().replays(), trial.subject(), options.seed(), test)
                .map(FailureFiles::page);
        var recording = new RecordingPlan(expected.steps() - LOCATED_STEPS, page.map(Path::toString),
                watch.tracing(suspects(expected))
                        .following(expected.failure().map(RemoteThrowable::messageOf).flatMap(NamedValue::in)));
        try {
            return Optional.of(new DetailedRun(runner.run(subject, options.recorded(recording)), page));
        } catch (RuntimeException e) {
            trial.around().console().err().println("detsim: warning: the report of seed " + options.seed()
                    + " has no reads and writes, because recording them failed: " + e);
            return Optional.empty();
        }
    }

    /** Returns the classes in which the run was delayed or failed. If they belong to a library, the race may be there. */
    private static List<String> suspects(RunResult run) {
        var delayed = run.events().stream().flatMap(event -> event.interruption().stream())
                .flatMap(location -> location.frame().stream());
        var failed = run.failure().stream().flatMap(thrown -> Failure.places(thrown).stream().limit(FAILING_FRAMES));
        return Stream.concat(delayed, failed).map(StackTraceElement::getClassName).distinct().toList();
    }

    private static Optional<String> symptom(RunResult run) {
        return run.failure().map(Failure::symptom);
    }
}

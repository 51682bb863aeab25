package dev.detsim.runner.failure;

import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.runner.identity.FailureIdentity;
import dev.detsim.runner.shrink.RacingPair;
import dev.detsim.runner.shrink.Reducer;
import dev.detsim.runner.shrink.Reduction;
import dev.detsim.runner.sweep.Subject;
import dev.detsim.runner.trial.PlanFile;
import dev.detsim.runner.trial.Trial;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.DoubleSupplier;

/**
 * Looks for what the failures of a seed take. Each test of a subject that has several is looked at by runs that end with it: what comes
 * later has no part in its failure.
 */
final class Reductions {
    private static final String REDUCES =
            "detsim: %s: shrinking seed %d to a minimal trigger";

    private final Trial trial;
    private final RunOptions options;
    private final Runner runner;
    private final DoubleSupplier usedTime;

    /** Runs a subject in the JVM of the second run. */
    @FunctionalInterface
    interface Runner {
        RunResult run(Subject subject, RunOptions options);
    }

    Reductions(Trial trial, RunOptions options, Runner runner, DoubleSupplier usedTime) {
        this.trial = trial;
        this.options = options;
        this.runner = runner;
        this.usedTime = usedTime;
    }

    /** By the names of the tests, as far as there is something that could be left out. */
    Map<String, Reduction> of(Set<String> tests) {
        var found = new LinkedHashMap<String, Reduction>();
        tests.forEach(test -> of(trial.subject().endingWith(test)).ifPresent(less -> found.put(test, less.of(test))));
        return found;
    }

    /** Returns the racing accesses of a test's failure, without shrinking it. */
    Optional<RacingPair> raceOf(String test) {
        var ending = trial.subject().endingWith(test);
        return withPlan(ending,
                (failed, plan) -> plan.isBlank() ? Optional.empty() : reducer(ending).raceOf(failed, plan));
    }

    private Optional<Reduction> of(Subject ending) {
        return withPlan(ending, (failed, plan) -> of(ending, failed, plan));
    }

    private <T> Optional<T> withPlan(Subject ending, BiFunction<RunResult, String, Optional<T>> analysis) {
        try (var file = new PlanFile()) {
            var failed = runner.run(ending, options.planWrittenTo(file.name()));
            return failed.passed() ? Optional.empty() : analysis.apply(failed, PlanFile.read(file.name()));
        }
    }

    /** What it takes to fail as this run did, whose plan is known. */
    Optional<Reduction> of(Subject subject, RunResult failed, String plan) {
        if (!Reducer.canReduce(failed, plan)) {
            return Optional.empty();
        }
        trial.around().console().err().println(REDUCES.formatted(subject.spoken(), failed.seed()));
        var reducer = reducer(subject);
        return new EpisodeSkipper(options, shorter -> runner.run(subject, shorter), () -> usedTime.getAsDouble() >= 1, FailureIdentity.of(subject))
                .skipEarlier(failed, plan)
                .flatMap(shorter -> reducer.of(shorter.run(), shorter.plan())).map(found -> found.shrunkFrom(plan))
                .or(() -> reducer.of(failed, plan));
    }

    private Reducer reducer(Subject subject) {
        return new Reducer((less, recording) -> runner.run(subject,
                recording.map(options::recorded).orElse(options).planned(less)), FailureIdentity.of(subject)::areSame, usedTime);
    }
}

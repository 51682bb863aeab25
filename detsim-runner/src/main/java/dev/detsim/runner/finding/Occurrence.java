package dev.detsim.runner.finding;

import static java.util.Objects.requireNonNull;

import dev.detsim.RunResult;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.symptom.Symptoms;
import dev.detsim.runner.common.Subject;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A run that has shown a finding.
 *
 * @param subject  what has run; for a saved plan, it can be another selection of the same class
 * @param order    the position among the runs of its search, which does not depend on the timing of workers
 * @param failures the exceptions that count, by test ID; a failure outside all tests has an empty ID
 * @param missing  the parts of those failures that a given baseline could excuse, but does not
 */
public record Occurrence(Check check, Subject subject, int order, Origin origin, RunResult run,
        Map<String, Throwable> failures, List<FailurePart> missing) {
    /** Creates a run for which a baseline lacks nothing. */
    public Occurrence(Check check, Subject subject, int order, Origin origin, RunResult run,
            Map<String, Throwable> failures) {
        this(check, subject, order, origin, run, failures, List.of());
    }

    /** What repeats the run. */
    public sealed interface Origin {
    }

    /** A seed with the test's options. */
    public record Seed(RunPlan plan) implements Origin {
    }

    /** A plan that a search has made, as text. */
    public record Case(String plan) implements Origin {
    }

    /** The plan in a user's file, or a variant of it. */
    public record Saved(String file, RunPlan variant) implements Origin {
    }

    /** Returns whether it is a seed that has run as in a sweep, and not a run of a search or of the race detector. */
    public boolean isOfSweep() {
        return origin instanceof Seed && !check.has(Check.Trait.DETECTS_RACES);
    }

    /** Returns the failure of one of its tests. */
    public Throwable failureOf(String test) {
        return requireNonNull(failures.get(test));
    }

    /** Returns the symptoms at the failure of one of its tests. */
    public Symptoms symptomsOf(String test) {
        return run.of(test).recording().symptoms();
    }

    /** Returns the text of a plan that repeats the failure of one of its tests. */
    public String planFor(String test) {
        return switch (origin) {
            case Seed(RunPlan plan) -> PlanText.of(plan, run.of(test));
            case Case(String plan) -> plan;
            case Saved saved -> PlanText.of(saved.variant(), run.of(test));
        };
    }

    /** Returns the name of one of its tests. */
    public String nameOf(String test) {
        return subject.nameOf(test, Optional.ofNullable(run.tests().get(test)).map(RunResult.Verdict::about));
    }
}

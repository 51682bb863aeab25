package dev.detsim.runner.search;

import dev.detsim.RunResult;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.runner.report.Failure;
import dev.detsim.runner.report.FailureGroup;

/**
 * The cases of a search that have their last fault at the same code location, and fail in the same way.
 *
 * @param order    the index of the first such case
 * @param location the faults of that case and their code locations, in words
 * @param symptom  a text that is the same for all failures of the same kind
 * @param headline the failure of that case
 * @param plan     the text of its plan
 */
public record Finding(int order, long cases, String location, String symptom, String headline, String plan) {
    /** Returns the finding of one failing run. */
    static Finding of(int order, String location, RunPlan plan, RunResult run) {
        return new Finding(order, 1, location, FailureGroup.signature(run), Failure.headline(run),
                PlanText.of(plan, run));
    }

    /** Returns the finding that stands for the cases of both. */
    Finding plus(Finding other) {
        var first = order <= other.order ? this : other;
        return new Finding(first.order, cases + other.cases, first.location, first.symptom, first.headline, first.plan);
    }
}

package dev.detsim.runner.search;

import dev.detsim.Delays;
import dev.detsim.RunResult;
import dev.detsim.core.plan.PlanResult;
import dev.detsim.core.plan.PlanSearch;
import dev.detsim.core.plan.Printing;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.plan.SavedPlan;
import dev.detsim.runner.finding.FailureIdentity;
import dev.detsim.runner.finding.Occurrence;
import dev.detsim.runner.finding.Triggers;
import dev.detsim.runner.plan.PlanFile;
import dev.detsim.runner.plan.Planner;
import dev.detsim.runner.run.Runs;
import dev.detsim.runner.sweep.FailureKind;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;

/** Runs a plan from a file and its variants, for the corpus, {@code detsim.prove} and {@code detsim.plan}. Each failing run is a finding. */
final class SavedPlanRuns {
    private final Runs runs;
    private final Path file;
    private final RunOptions options;
    private final SavedPlan saved;
    private final boolean forbidsDelays;
    private boolean hasExcused;
    private boolean hasCutOff;

    /** The trial of {@code runs} replays the file. */
    SavedPlanRuns(Runs runs, Path file, Planner planner) {
        forbidsDelays = planner.delays(runs.trial().settings()) == Delays.NONE;
        this.runs = runs;
        this.file = file;
        var plan = runs.trial().plan();
        options = plan.options(plan.seeds().at(0)).shown(Printing.NOTHING);
        saved = SavedPlan.of(options.plan(), PlanFile.given(file));
    }

    SavedPlan saved() {
        return saved;
    }

    /** Returns whether the result depends on the baseline, the selection of tests or the time, and not only on the code. */
    private boolean isConditional() {
        return hasExcused || exceedsTheTest() || runs.wasStopped();
    }

    /** Runs the search, unless an earlier build of the same code has found nothing. Prints the result. */
    PlanResult searchOrRecall() {
        var memory = new SearchMemory(runs.trial(), file, saved);
        var result = search(memory::recall);
        if (!isConditional()) {
            memory.remember(result);
        }
        return result;
    }

    /** Runs the search, and prints its result. See {@link PlanSearch#run} for the shortcut. */
    PlanResult search(Function<RunResult, Optional<PlanResult>> shortcut) {
        var result = new PlanSearch(saved, options, this::run, this::showProgress).until(runs::isOver).run(shortcut);
        if (hasExcused && result.kind() != PlanResult.Kind.FAILS) {
            runs.trial().print(
                    "detsim: the plan %s has only failures that are in the baseline, or of tests that are not selected or not simulated"
                            .formatted(file));
            return new PlanResult(PlanResult.Kind.INCONCLUSIVE, "", result.plan(), result.run());
        }
        if (hasCutOff && result.kind() != PlanResult.Kind.FAILS && result.kind() != PlanResult.Kind.INCONCLUSIVE) {
            result = new PlanResult(PlanResult.Kind.INCONCLUSIVE, ": a variant was cut off", result.plan(),
                    result.run());
        }
        runs.trial().print(result.line(file));
        return result;
    }

    /** A run that only misses a position of its plan shows nothing. The stated failure comes first in the report. */
    private RunResult run(RunOptions variant) {
        var outcome = runs.tryOut(variant.plan().equals(options.plan()) || variant.plan().equals(saved.plan()) ? variant
                : runs.limited(variant), Triggers.ofSaved(saved.plan()));
        hasCutOff |= outcome.cutOff().isPresent();
        runs.reportCutOff(outcome, "a variant of the plan " + file,
                () -> Optional.of(new Occurrence.Saved(file.toString(), variant.plan())));
        var failures = outcome.failures().values();
        hasExcused |= outcome.hasForgiven();
        boolean isStated =
                saved.plan().failure().stream().allMatch(
                        stated -> failures.stream().anyMatch(thrown -> FailureIdentity.matches(stated, thrown)));
        if (outcome.hasFailed() && !isStated && exceedsTheTest() && hasNewDelays(variant.plan())) {
            var threads = variant.plan().threads().heldUp(Delays.NONE).delayed(Optional.empty());
            return run(variant.planned(variant.plan().scheduled(threads)));
        }
        if (!FailureKind.MISSED_PLACE.ended(outcome.run()) || failures.size() > 1 || outcome.run().tainted()) {
            runs.add(outcome, isStated ? 0 : 1, _ -> new Occurrence.Saved(file.toString(), variant.plan()));
            runs.context().log().publish(Integer.MAX_VALUE);
        }
        return outcome.run();
    }

    /** An older plan does not record that its test forbids delays. A variant's other failure then counts only if it needs none. */
    private boolean exceedsTheTest() {
        return forbidsDelays && saved.plan().threads().often() != Delays.NONE;
    }

    private boolean hasNewDelays(RunPlan variant) {
        return !variant.equals(saved.plan()) && variant.threads().often() != Delays.NONE;
    }

    private void showProgress(String phrase) {
        if (runs.trial().settings().output().progress().isPositive()) {
            runs.trial().print("detsim: the plan %s: %s".formatted(file, phrase));
        }
    }
}

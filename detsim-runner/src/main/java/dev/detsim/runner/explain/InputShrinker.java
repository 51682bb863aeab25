package dev.detsim.runner.explain;

import dev.detsim.RunResult;
import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.plan.Printing;
import dev.detsim.core.plan.Sample;
import dev.detsim.runner.explain.shrink.NoResultException;
import dev.detsim.runner.finding.FailureIdentity;
import dev.detsim.runner.plan.SweepPlan;
import dev.detsim.runner.plan.Trial;
import dev.detsim.runner.run.Tally;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Shrinks the input of a failed property, before its faults are shrunk. The property's own framework proposes the
 * candidates, inside each run. Another input gives a seed another schedule, so each candidate gets several seeds.
 */
final class InputShrinker {

    /** Number of seeds from which the failure rate of the original input is estimated. */
    private static final int TRIAL_SEEDS = 12;
    /** Number of failures to expect from the seeds of a candidate that has the bug. With 4, 2% of such candidates are missed. */
    private static final int EXPECTED_FAILURES = 4;

    private final Trial trial;
    private final Experiments experiments;
    private final RunResult original;
    /** The seeds that failed in another way. A report is named after its seed, so the shrunk failure must not take one of them. */
    private final Set<Long> reservedSeeds;
    private RunResult smallest;
    private Sample sample;

    private InputShrinker(Trial trial, Experiments experiments, RunResult failed, List<RunResult> others) {
        this.trial = trial;
        this.experiments = experiments;
        this.original = failed;
        this.smallest = failed;
        this.sample = Sample.of(failed.seed());
        this.reservedSeeds = others.stream().filter(run -> !FailureIdentity.of(trial.subject()).areSame(run, failed))
                .map(RunResult::seed).collect(Collectors.toSet());

    }

    /**
     * Returns the run with the smallest input that fails in the same way. Returns {@code failed} itself, unless a property has failed in a
     * sweep that was free to choose its inputs.
     *
     * @param others the other failing seeds of the sweep
     */
    static RunResult shrink(Trial trial, RunResult failed, List<RunResult> others, Experiments experiments) {
        if (failed.recording().input().filter(input -> input.sample().isEmpty() && !input.text().isEmpty()).isEmpty()
                || trial.property().filter(rules -> !rules.isShrunk()).isPresent()
                || trial.settings().execution().explain().isZero() || trial.settings().mode().isReplay()) {
            return failed;
        }
        return new InputShrinker(trial, experiments, failed, others).shrink();
    }

    /** Returns the trial in which the seed of a run gets that run's input, which may have been shrunk. */
    static Trial withInputOf(RunResult run, Trial trial) {
        return run.recording().input().flatMap(input -> Sample.parse(input.sample()))
                .map(sample -> trial.with(plan(trial, sample))).orElse(trial);
    }

    private RunResult shrink() {
        trial.print("detsim: %s: shrinking the input of seed %d".formatted(trial.subject().spoken(), smallest.seed()));
        if (!search(seedsPerCandidate())) {
            experiments.stages().noteUnfinished();
        }
        return smallest;
    }

    private int seedsPerCandidate() {
        long failures =
                laterSeeds(TRIAL_SEEDS).filter(seed -> run(sample, seed).filter(this::failsAlike).isPresent()).count();
        return failures == TRIAL_SEEDS ? 1 : (int) (EXPECTED_FAILURES * (TRIAL_SEEDS + 1) / (failures + 1));
    }

    /** Returns false if the time ran out before the candidates did. */
    private boolean search(int seeds) {
        int index = 0;
        while (hasTime()) {
            var candidate = sample.candidate(index++);
            var first = run(candidate, smallest.seed());
            if (first.filter(run -> !hasInput(run)).isPresent()) {
                return true;
            }
            var failed =
                    first.filter(this::failsAlike).or(() -> laterSeeds(seeds - 1).mapToObj(seed -> run(candidate, seed))
                            .flatMap(Optional::stream).filter(this::failsAlike).findFirst());
            if (failed.isPresent()) {
                smallest = failed.get();
                sample = candidate;
                index = 0;
            }
        }
        return false;
    }

    private LongStream laterSeeds(int count) {
        return LongStream.iterate(smallest.seed() + 1, seed -> seed + 1).filter(seed -> !reservedSeeds.contains(seed))
                .limit(count).takeWhile(_ -> hasTime());
    }

    private boolean hasTime() {
        return experiments.stages().usedShare() < 1;
    }

    private boolean failsAlike(RunResult run) {
        return Tally.hasFailed(run) && hasInput(run)
                && FailureIdentity.of(trial.subject()).areSameForOtherInputs(run, original);
    }

    private static boolean hasInput(RunResult run) {
        return run.recording().input().filter(input -> !input.text().isEmpty()).isPresent();
    }

    /** Returns empty if the run has no result, so that the smallest input so far is kept. */
    private Optional<RunResult> run(Sample input, long seed) {
        return NoResultException.orEmpty(
                () -> experiments.run(trial.subject(), plan(trial, input).options(seed).shown(Printing.OF_FAILURES)));
    }

    private static SweepPlan plan(Trial trial, Sample input) {
        var plan = trial.plan();
        var run = plan.each().plan();
        var options = plan.each().planned(run.with(run.settings().with(PlanSettings.Option.SAMPLE, input.toString())));
        return new SweepPlan(plan.seeds(), options, plan.dates(), plan.parallel(), plan.failures());
    }
}

package dev.detsim.runner.failure;

import dev.detsim.RunResult;
import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.plan.Printing;
import dev.detsim.core.plan.Sample;
import dev.detsim.runner.jvm.ForkedClocks;
import dev.detsim.runner.jvm.Forks;
import dev.detsim.runner.jvm.SeedProcesses;
import dev.detsim.runner.option.Mode;
import dev.detsim.runner.report.FailureGroup;
import dev.detsim.runner.sweep.RealClocks;
import dev.detsim.runner.sweep.SeedRunner;
import dev.detsim.runner.sweep.SweepPlan;
import dev.detsim.runner.sweep.SweepResult;
import dev.detsim.runner.sweep.Tally;
import dev.detsim.runner.trial.Trial;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Shrinks the input of a failed property, before {@link FailurePipeline} shrinks its faults. The property's own framework proposes the
 * candidates, inside each run. Another input gives a seed another schedule, so each candidate gets several seeds.
 */
public final class InputShrinker {
    private static final Duration LONGEST = Duration.ofSeconds(20);
    /** Number of seeds from which the failure rate of the original input is estimated. */
    private static final int TRIAL_SEEDS = 12;
    /** Number of failures to expect from the seeds of a candidate that has the bug. With 4, 2% of such candidates are missed. */
    private static final int EXPECTED_FAILURES = 4;

    private final Trial trial;
    private final SeedRunner runner;
    private final RealClocks clocks;
    /** The CPU time at which the search ends, in nanoseconds. */
    private final long deadline;
    private final String signature;
    /** The seeds that failed in another way. A report is named after its seed, so the shrunk failure must not take one of them. */
    private final Set<Long> reservedSeeds;
    private RunResult smallest;
    private Sample sample;

    private InputShrinker(Trial trial, SeedRunner runner, RealClocks clocks, SweepResult sweep) {
        this.trial = trial;
        this.runner = runner;
        this.clocks = clocks;
        this.smallest = sweep.all().failed().getFirst();
        this.sample = Sample.of(smallest.seed());
        this.signature = FailureGroup.signature(smallest);
        this.reservedSeeds = sweep.failures().stream().filter(run -> !FailureGroup.signature(run).equals(signature))
                .map(RunResult::seed).collect(Collectors.toSet());
        this.deadline = clocks.cpuNanos()
                + Math.min(LONGEST.toNanos(), trial.settings().execution().explain().toNanos());
    }

    /**
     * Returns a sweep whose first failure has the smallest input that was found. Returns its argument, unless a property has failed in a
     * sweep that was free to choose its inputs.
     */
    public static SweepResult shrink(Trial trial, SweepResult sweep, SeedProcesses jvms) {
        var failed = sweep.all().failed();
        var mode = trial.settings().mode();
        if (failed.isEmpty()
                || failed.getFirst().recording().input()
                        .filter(input -> input.sample().isEmpty() && !input.text().isEmpty()).isEmpty()
                || trial.property().filter(rules -> !rules.isShrunk()).isPresent()
                || trial.settings().execution().explain().isZero() || mode instanceof Mode.SingleSeed
                || mode instanceof Mode.PlanReplay) {
            return sweep;
        }
        var forks = trial.forks(jvms);
        try {
            var runner = forks.map(SeedRunner.class::cast).orElse(trial.around().runner());
            var own = trial.around().clocks();
            var clocks = forks.<RealClocks>map(forked -> new ForkedClocks(own, forked)).orElse(own);
            return new InputShrinker(trial, runner, clocks, sweep).shrink(sweep);
        } finally {
            forks.ifPresent(Forks::close);
        }
    }

    /** Returns the trial in which the seed of a run gets that run's input, which may have been shrunk. */
    static Trial withInputOf(RunResult run, Trial trial) {
        return run.recording().input().flatMap(input -> Sample.parse(input.sample()))
                .map(sample -> trial.with(plan(trial, sample))).orElse(trial);
    }

    private SweepResult shrink(SweepResult sweep) {
        trial.print("detsim: %s: shrinking the input of seed %d".formatted(trial.subject().spoken(), smallest.seed()));
        if (!search(seedsPerCandidate())) {
            trial.print("detsim: the CPU time for shrinking the input is used up, so a smaller input may fail too");
        }
        if (sample.skips().isEmpty()) {
            return sweep;
        }
        var others = sweep.all().failed().stream().skip(1).filter(run -> run.seed() != smallest.seed());
        var failures =
                new SweepResult.Failures(Stream.concat(Stream.of(smallest), others).toList(), sweep.all().lost());
        return new SweepResult(sweep.tally(), failures, sweep.cancelled(), sweep.cost());
    }

    private int seedsPerCandidate() {
        long failures = laterSeeds(TRIAL_SEEDS).filter(seed -> failsAlike(run(sample, seed))).count();
        return failures == TRIAL_SEEDS ? 1 : (int) (EXPECTED_FAILURES * (TRIAL_SEEDS + 1) / (failures + 1));
    }

    /** Returns false if the time ran out before the candidates did. */
    private boolean search(int seeds) {
        int index = 0;
        while (hasTime()) {
            var candidate = sample.candidate(index++);
            var first = run(candidate, smallest.seed());
            if (!hasInput(first)) {
                return true;
            }
            var failed = failsAlike(first) ? Optional.of(first)
                    : laterSeeds(seeds - 1).mapToObj(seed -> run(candidate, seed)).filter(this::failsAlike).findFirst();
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
        return clocks.cpuNanos() - deadline < 0;
    }

    private boolean failsAlike(RunResult run) {
        return Tally.hasFailed(run) && hasInput(run) && FailureGroup.signature(run).equals(signature);
    }

    private static boolean hasInput(RunResult run) {
        return run.recording().input().filter(input -> !input.text().isEmpty()).isPresent();
    }

    private RunResult run(Sample input, long seed) {
        return runner.run(plan(trial, input).options(seed).shown(Printing.OF_FAILURES), trial.body());
    }

    private static SweepPlan plan(Trial trial, Sample input) {
        var plan = trial.plan();
        var run = plan.each().plan();
        var options = plan.each().planned(run.with(run.settings().with(PlanSettings.Option.SAMPLE, input.toString())));
        return new SweepPlan(plan.seeds(), options, plan.dates(), plan.parallel(), plan.failures());
    }
}

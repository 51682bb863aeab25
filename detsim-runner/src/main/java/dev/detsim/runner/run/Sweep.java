package dev.detsim.runner.run;

import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.core.trace.Recording;
import dev.detsim.core.trace.RunStatus;
import dev.detsim.runner.common.RealClocks;
import dev.detsim.runner.common.SeedRunner;
import dev.detsim.runner.finding.StopReason;
import dev.detsim.runner.plan.SweepPlan;
import dev.detsim.runner.sweep.FailureKind;
import dev.detsim.runner.sweep.LostSeed;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Runs the seeds of a plan, several at once, and counts their results in the order of the plan, whichever ends first.
 * So what a sweep reports does not depend on timing: the first failing seed is the first in the order of the plan,
 * since all before it have passed.
 *
 * <p>A world that left a thread behind counts as a failing seed, even if it passed. A seed that ended its JVM is lost: the
 * sweep fails, but goes on. A seed that was cut off without a failure does not count at all.
 */
public final class Sweep {
    /** A seed that ends its JVM does not end the sweep; so many show that something is wrong with all. */
    private static final int MOST_LOST = 10;
    /** Further failures do not keep their events and output, which would fill the heap of a sweep that goes on. */
    public static final int MOST_RECORDED = 100;

    private final SweepPlan plan;
    private final RealClocks clocks;
    private final Listener listener;
    private final Tally tally = new Tally();
    private final List<RunResult> failures = new ArrayList<>();
    private final List<RunResult> lost = new ArrayList<>();
    private boolean hasCutOffSeed;
    private OptionalLong warmHeap = OptionalLong.empty();

    /** A sweep that has not run yet. */
    public Sweep(SweepPlan plan, RealClocks clocks, Listener listener) {
        this.plan = plan;
        this.clocks = clocks;
        this.listener = listener;
    }

    /** Decides what the runs of a sweep mean, and when it ends early. Only the thread that runs the sweep calls it. */
    @FunctionalInterface
    public interface Control {
        /** Returns the reason to end the sweep after these seeds; empty to continue. */
        Optional<StopReason> stop(Tally soFar);

        /** Returns the seeds that have run already. */
        default FirstSeeds first() {
            return FirstSeeds.NONE;
        }

        /** Gets each run in order, and returns it as the sweep is to count it. */
        default RunResult admit(RunResult run) {
            return run;
        }
    }

    /**
     * Runs the sweep. Whatever {@code runner} throws ends it and is thrown. When the time is used up, the seeds that have started still count,
     * because they may fail.
     */
    public SweepResult run(SeedRunner runner, SimBody body, Control control) {
        var first = control.first();
        var wall = clocks.nanos() - first.batches().stream().mapToLong(SweepResult.Cost::wallNanos).sum();
        var cpu = clocks.cpuNanos() - first.batches().stream().mapToLong(SweepResult.Cost::cpuNanos).sum();
        var stop = control.stop(tally);
        for (var runs = first.runs().iterator(); runs.hasNext() && countsStarted(stop);) {
            count(control.admit(runs.next()));
            listener.went(tally);
            stop = control.stop(tally);
        }
        int done = first.runs().size();
        try (var pool = new OrderedPool<>(stop.isPresent() ? 0 : plan.seeds().count() - done, plan.parallel(),
                index -> runner.run(plan.optionsAt(done + index), body))) {
            while (countsStarted(stop) && pool.advance()) {
                pool.next(listener.patience()).map(control::admit).ifPresent(this::count);
                listener.went(tally);
                var now = control.stop(tally);
                if (now.isPresent()) {
                    stop = now;
                    pool.stop();
                }
            }
        }
        var cost = new SweepResult.Cost(clocks.nanos() - wall, clocks.cpuNanos() - cpu, heap());
        var complete = isOver() || tally.seeds() + lost.size() == plan.seeds().count();
        return new SweepResult(tally, new SweepResult.Failures(List.copyOf(failures), List.copyOf(lost)),
                complete ? Optional.empty()
                        : Optional.of(stop.orElse(hasCutOffSeed ? StopReason.OUT_OF_TIME : StopReason.CANCELED)),
                cost);
    }

    private boolean countsStarted(Optional<StopReason> stop) {
        return !isOver() && stop.stream().allMatch(StopReason.OUT_OF_TIME::equals);
    }

    /** Where a subject has several tests, each is given the chance to fail, unless one hangs: each seed would take as long. */
    private boolean isOver() {
        return lost.size() >= MOST_LOST || failures.size() >= plan.failures()
                && (!tally.isAnyGood() || failures.getLast().tainted() || isStuck(failures.getLast()));
    }

    /** Whether the watchdog has ended a run, here or in another JVM. */
    public static boolean isStuck(RunResult result) {
        return FailureKind.STUCK.ended(result);
    }

    /** Returns whether a run has ended its JVM, was stopped by the watchdog, or has left a thread behind. */
    public static boolean isHarmful(RunResult run) {
        return LostSeed.is(run) || isStuck(run) || run.tainted();
    }

    /** Returns whether a run has reached its end without any failure, and has left no thread behind. */
    public static boolean hasEndedWell(RunResult run) {
        return !Tally.hasFailed(run) && !run.tainted() && run.status() != RunStatus.CUT_OFF
                && run.tests().keySet().stream().map(run::of).noneMatch(Tally::hasFailed);
    }

    private void count(RunResult result) {
        if (LostSeed.is(result)) {
            lost.add(result);
        } else if (result.status() == RunStatus.CUT_OFF && !Tally.hasFailed(result)) {
            hasCutOffSeed = true;
        } else {
            ended(result);
        }
    }

    private void ended(RunResult result) {
        tally.add(result);
        listener.ran(result);
        if (result.tainted() || Tally.hasFailed(result)) {
            failures.add(failures.size() < MOST_RECORDED ? result : withoutEvents(result));
        }
        if (tally.seeds() == HeapUse.WARM && measuresHeap()) {
            warmHeap = clocks.settledHeap();
        }
    }

    /** A report gets the events from the replay of its seed. */
    public static RunResult withoutEvents(RunResult run) {
        var kept = Recording.NONE.dated(run.recording().dated()).withInput(run.recording().input())
                .showing(run.recording().symptoms());
        return run.withRecording(kept);
    }

    private boolean measuresHeap() {
        return plan.seeds().count() > HeapUse.WARM;
    }

    private Optional<HeapUse> heap() {
        return warmHeap.isEmpty() ? Optional.empty()
                : clocks.settledHeap().stream().mapToObj(late -> new HeapUse(warmHeap.getAsLong(), late)).findFirst();
    }
}

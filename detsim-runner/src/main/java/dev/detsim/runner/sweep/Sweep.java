package dev.detsim.runner.sweep;

import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.core.trace.Recording;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Runs the seeds of a plan, several at once, and counts their results in the order of the plan, whichever ends first.
 * So what a sweep reports does not depend on timing: the first failing seed is the first in the order of the plan,
 * since all before it have passed.
 *
 * <p>A world that left a thread behind counts as a failing seed, even if it passed. A seed that ended its JVM is lost: the
 * sweep fails, but goes on.
 */
public final class Sweep {
    /** A seed that ends its JVM does not end the sweep; so many show that something is wrong with all. */
    private static final int MOST_LOST = 10;
    /** Further failures do not keep their events and output, which would fill the heap of a sweep that goes on. */
    private static final int MOST_RECORDED = 100;

    private final SweepPlan plan;
    private final RealClocks clocks;
    private final Listener listener;
    private final Tally tally = new Tally();
    private final List<RunResult> failures = new ArrayList<>();
    private final List<RunResult> lost = new ArrayList<>();
    private OptionalLong warmHeap = OptionalLong.empty();

    /** A sweep that has not run yet. */
    public Sweep(SweepPlan plan, RealClocks clocks, Listener listener) {
        this.plan = plan;
        this.clocks = clocks;
        this.listener = listener;
    }

    /** Runs it. Whatever {@code runner} throws ends the sweep and is thrown. */
    public SweepResult run(SeedRunner runner, SimBody body, BooleanSupplier cancelled) {
        return run(runner, body, _ -> cancelled.getAsBoolean());
    }

    /** The same, until it is {@code enough}, by what has been seen so far. */
    public SweepResult run(SeedRunner runner, SimBody body, Predicate<Tally> enough) {
        var wall = clocks.nanos();
        var cpu = clocks.cpuNanos();
        try (var window = new Window(plan, options -> runner.run(options, body))) {
            while (!isOver() && window.advance(() -> enough.test(tally))) {
                window.next(listener.patience()).ifPresent(this::count);
                listener.went(tally);
            }
        }
        var cost = new SweepResult.Cost(clocks.nanos() - wall, clocks.cpuNanos() - cpu, heap());
        var complete = isOver() || tally.seeds() + lost.size() == plan.seeds().count();
        return new SweepResult(tally, new SweepResult.Failures(List.copyOf(failures), List.copyOf(lost)),
                !complete, cost);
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

    private void count(RunResult result) {
        if (LostSeed.is(result)) {
            lost.add(result);
            listener.lost(result);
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
    private static RunResult withoutEvents(RunResult run) {
        var kept = Recording.NONE.dated(run.recording().dated()).withInput(run.recording().input());
        return new RunResult(run.seed(), run.failure(), run.steps(), run.nanos(), run.hash(), kept, run.counters(),
                run.leftovers(), run.races(), run.tests(), run.missingServers());
    }

    private boolean measuresHeap() {
        return plan.seeds().count() > HeapUse.WARM;
    }

    private Optional<HeapUse> heap() {
        return warmHeap.isEmpty() ? Optional.empty()
                : clocks.settledHeap().stream().mapToObj(late -> new HeapUse(warmHeap.getAsLong(), late)).findFirst();
    }
}

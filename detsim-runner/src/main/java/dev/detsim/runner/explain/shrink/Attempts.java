package dev.detsim.runner.explain.shrink;

import dev.detsim.RunResult;
import dev.detsim.core.plan.Delay;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.trace.DeviceCall;
import dev.detsim.core.trace.Handover;
import dev.detsim.core.trace.Recording;
import dev.detsim.core.trace.RecordingPlan;
import dev.detsim.runner.run.Sweep;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoubleSupplier;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs candidates, and tells whether they fail like the original run. Time is measured as a share of the budget, from 0 to 1. A run that would
 * probably end after the current deadline is not started. Like a run without a result, it counts as not failing, and as a refusal.
 */
final class Attempts {
    /** A candidate is cut off after this many times the virtual duration of the original run, because one that hangs would use up the budget. */
    private static final int TIMEOUT_FACTOR = 10;

    private final Reducer.Runner runner;
    private final Predicate<RunResult> isAlike;
    private final Duration timeout;
    private final DoubleSupplier usedTime;
    /** The plans that did not fail. Their hash codes would not do, because those of neighbouring cuts and delays collide. */
    private final Set<RunPlan> rejected = new HashSet<>();
    private final Set<Map.Entry<RunPlan, Handover.Script>> rejectedScripts = new HashSet<>();
    /** The run of each plan, without its events. */
    private final Map<RunPlan, RunResult> runs = new HashMap<>();
    private long allowedExcessDelay;
    private double deadline = 1;
    private double lastCost = 1;
    /** The cost of the cheaper of the last two runs. One candidate that spins must not end the search. */
    private double expectedCost;
    private long refusals;

    Attempts(Reducer.Runner runner, Predicate<RunResult> isAlike, Duration failedAfter, DoubleSupplier usedTime) {
        this.runner = runner;
        this.isAlike = isAlike;
        this.usedTime = usedTime;
        timeout = failedAfter.plusSeconds(1).multipliedBy(TIMEOUT_FACTOR);
    }

    /** Lets candidates exceed the delay budget as far as the run of the original plan does. */
    void allowDelaysOf(RunResult original) {
        allowedExcessDelay = excessDelay(original);
    }

    private static long excessDelay(RunResult run) {
        return run.counters().getOrDefault(CounterNames.EXCESS_DELAY_NANOS, 0L);
    }

    /** Runs a search that may use this share of the time that is left. */
    <T> T within(double share, Supplier<T> search) {
        double outer = deadline;
        double used = usedTime.getAsDouble();
        deadline = Math.min(outer, used + (outer - used) * share);
        try {
            return search.get();
        } finally {
            deadline = outer;
        }
    }

    /** Returns whether there is no time for another run. Each such answer counts as a refusal. */
    boolean isOver() {
        boolean isOver = usedTime.getAsDouble() + expectedCost >= deadline;
        refusals += isOver ? 1 : 0;
        return isOver;
    }

    /** Returns how often a run was refused for lack of time, or had no result. A search during which this grows is incomplete. */
    long refusals() {
        return refusals;
    }

    boolean fails(Trigger trigger) {
        return !isOver() && fails(trigger.toPlan());
    }

    /** Returns whether a plan fails, and its delays are no worse than those of a seed or the original run. Worse ones can fail a correct program. */
    boolean fails(RunPlan plan) {
        return !isOverDelayed(plan) && failsWithAnyDelays(plan) && !isOverDelayed(plan);
    }

    /** Returns false for a plan that has not run yet. */
    private boolean isOverDelayed(RunPlan plan) {
        return earlierRun(plan).map(Attempts::excessDelay).orElse(0L) > allowedExcessDelay;
    }

    /** Returns whether a trigger that has run meets the condition of {@link #fails(RunPlan)} on delays. */
    boolean hasPlausibleDelays(Trigger trigger) {
        return !isOverDelayed(trigger.toPlan());
    }

    /** Returns whether a plan fails. This suits only an intermediate step of a pass. */
    boolean failsWithAnyDelays(RunPlan plan) {
        if (rejected.contains(plan) || isOver()) {
            return false;
        }
        double before = usedTime.getAsDouble();
        var fails = run(plan, Optional.empty()).map(run -> isAlike(run, plan));
        double cost = usedTime.getAsDouble() - before;
        expectedCost = Math.min(cost, lastCost);
        lastCost = cost;
        if (!fails.orElse(true)) {
            rejected.add(plan);
        }
        return fails.orElse(false);
    }

    /** Returns the recording of a plan's run, with its delays but without source locations; empty if the run does not fail. */
    Optional<Recording> recording(RunPlan plan) {
        return isOver() ? Optional.empty()
                : run(plan, Optional.of(new RecordingPlan(Long.MAX_VALUE, Optional.empty()).withSwitches()))
                        .filter(run -> isAlike(run, plan)).map(RunResult::recording);
    }

    /** Returns the run of a plan, whether it fails or not; empty if there is no time. */
    Optional<RunResult> result(RunPlan plan) {
        return isOver() ? Optional.empty() : run(plan, Optional.empty());
    }

    /** Returns whether the run of a plan has the original failure. */
    boolean isAlike(RunResult run, RunPlan plan) {
        // At its time limit a run looks for deadlocks, and may find one that the whole run would not report.
        return isAlike.test(run) && !(isShortened(plan) && run.nanos() > timeout.toNanos());
    }

    private Optional<RunResult> run(RunPlan plan, Optional<RecordingPlan> recording) {
        var run = tryRun(plan, recording);
        run.ifPresent(result -> runs.put(plan, Sweep.withoutEvents(result)));
        return run;
    }

    private Optional<RunResult> tryRun(RunPlan plan, Optional<RecordingPlan> recording) {
        try {
            return Optional.of(runner.run(isShortened(plan) ? plan.limited(timeout) : plan, recording));
        } catch (NoResultException e) {
            refusals++;
            return Optional.empty();
        }
    }

    /** Returns the run of a plan without its events; empty if it has not run. */
    Optional<RunResult> earlierRun(RunPlan plan) {
        return Optional.ofNullable(runs.get(plan));
    }

    /** Returns the length of a trigger's run; the maximum if that is unknown. */
    long steps(Trigger trigger) {
        var plan = trigger.toPlan();
        return earlierRun(plan).or(() -> run(plan, Optional.empty())).map(RunResult::steps).orElse(Long.MAX_VALUE);
    }

    /** Returns the recording of a plan's run under a script; empty if the run does not fail. */
    Optional<Recording> scripted(RunPlan plan, Handover.Script script) {
        var key = Map.entry(plan, script);
        if (rejectedScripts.contains(key) || isOver()) {
            return Optional.empty();
        }
        var run = tryRun(plan, Optional.of(RecordingPlan.of(script)));
        if (run.filter(result -> !isAlike(result, plan)).isPresent()) {
            rejectedScripts.add(key);
        }
        return run.map(RunResult::recording).filter(_ -> !rejectedScripts.contains(key));
    }

    /** Returns some calls of a plan's run, whether it fails or not; none if there is no time. */
    List<DeviceCall> calls(RunPlan plan, DeviceCall.Query query) {
        return isOver() ? List.of()
                : run(plan, Optional.of(RecordingPlan.of(query))).map(run -> run.recording().evidence().calls())
                        .orElse(List.of());
    }

    private boolean isShortened(RunPlan plan) {
        return timeout.compareTo(plan.timeLimit()) < 0;
    }

    /** Returns the first of these candidates that fails. */
    Optional<Trigger> firstFailing(Stream<Trigger> candidates) {
        return candidates.takeWhile(_ -> !isOver()).filter(this::fails).findFirst();
    }

    /** Returns the trigger under the first of so many schedules that makes it fail, beginning with its own. */
    Optional<Trigger> failingVariant(Trigger trigger, int schedules) {
        return firstFailing(IntStream.range(0, schedules).mapToObj(trigger::withLaterVariant));
    }

    /** Returns the delays of a plan's run, each named by one visit. The list is empty if the run does not fail. */
    List<Delay> delaysOf(RunPlan plan) {
        return recording(plan).stream().flatMap(recording -> recording.switches().stream())
                .flatMap(each -> each instanceof Delay delay && delay.position().isPresent() ? Stream.of(delay)
                        : Stream.empty())
                .toList();
    }

    /** Returns the shortest prefix that bisection finds to meet a condition. The whole list is not tested. */
    static <T> List<T> shortestPrefix(List<T> all, Predicate<List<T>> holds) {
        return all.subList(0, (int) bisect(-1, all.size(), length -> holds.test(all.subList(0, (int) length))));
    }

    /** Returns a value in (low, high] for which the test holds, while it does not for the value before. The two ends are not tested. */
    static long bisect(long low, long high, LongPredicate holds) {
        long without = low;
        long with = high;
        while (with - without > 1) {
            long middle = without + (with - without) / 2;
            if (holds.test(middle)) {
                with = middle;
            } else {
                without = middle;
            }
        }
        return with;
    }
}

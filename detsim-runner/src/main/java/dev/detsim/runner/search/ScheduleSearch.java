package dev.detsim.runner.search;

import static java.util.Objects.requireNonNull;

import dev.detsim.RunResult;
import dev.detsim.core.plan.Delay;
import dev.detsim.core.plan.Exploration;
import dev.detsim.core.plan.Exploration.Choice;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.SwitchRates;
import dev.detsim.core.trace.RecordingPlan;
import dev.detsim.core.trace.Survey;
import dev.detsim.runner.executor.RunOutcome;
import dev.detsim.runner.executor.Runs;
import dev.detsim.runner.report.Figures;
import dev.detsim.runner.report.Progress;
import dev.detsim.runner.sweep.Deadline;
import dev.detsim.runner.sweep.FailureKey;
import dev.detsim.runner.sweep.StopReason;
import dev.detsim.runner.trial.PlanFile;
import dev.detsim.runner.trial.UndisturbedRun;
import dev.detsim.runner.verdict.Coverage;
import dev.detsim.runner.verdict.Finding;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs every schedule with no preemption, then every one with at most one, and so on until the time is used up. Each run repeats the
 * choices of an earlier one and changes one more, so only the current path is kept in memory.
 */
public final class ScheduleSearch {
    private static final SwitchRates ALL_POINTS = new SwitchRates(0, 0, 0, true, true);
    private static final List<String> NEVER_VARIED = List.of(
            "code without scheduling points, such as the inside of TreeMap or LinkedList; the data race detector covers it",
            "the steps inside a call to java.util.concurrent, and a preemption just before a thread leaves a monitor",
            "random data, and the number of processors", "timers: no preemption lasts until a sleep or a timeout ends",
            "spurious wakeups, and stale reads", "faults, and the order of packets");

    private static final String NO_BOUND = "no bound on preemptions was completed";

    private final Runs runs;
    private final RunOptions base;
    private final Deadline deadline;
    private final Set<Survey.Gap> gaps = new ConcurrentSkipListSet<>();
    /** Whether any schedule has come past its assumptions. */
    private volatile boolean hasTested;

    /** The lines that state the result, the failure if there is one, and how far the search has come. */
    public record Result(List<String> lines, Optional<FailingCases> failure, Coverage coverage) {
    }

    private record Failed(int part, int preemptions, RunResult run, String plan) {
    }

    /** Creates a search that begins now, and starts no run after this much real time or after the deadline of {@code runs}. */
    public ScheduleSearch(Runs runs, Duration time) {
        this.runs = runs;
        base = UndisturbedRun.baseOf(runs.trial(), ALL_POINTS);
        deadline = Deadline.after(time, runs.trial().around().clocks()::nanos);
    }

    /** Raises the bound until a schedule fails, none is left, or the time is over. */
    public Result run() {
        var proved = Optional.<String>empty();
        for (int bound = 0;; bound++) {
            var round = new Round(bound);
            round.run();
            var failed = round.failed.get();
            if (failed != null) {
                var location = Figures.count(failed.preemptions(), "preemption");
                return new Result(
                        List.of("a schedule with %s fails%s".formatted(location, proved.map("; "::concat).orElse(""))),
                        Optional.of(FailingCases.of(0, location, failed.run(), failed.plan())), runs.coverage());
            }
            if (round.isIncomplete) {
                var why =
                        deadline.isOver() || runs.wasStopped() ? "the time was used up" : "a run was too long to vary";
                return withoutFailure("%s; %s before %s".formatted(proved.orElse(NO_BOUND), round.text(), why),
                        proved.isPresent());
            }
            proved = Optional.of(round.text());
            if (!round.isBounded) {
                return withoutFailure(
                        proved.get() + (gaps.isEmpty() ? "; no schedule has more" : "; the search can vary no more"),
                        true);
            }
        }
    }

    private static String within(int bound) {
        return bound == 0 ? "no preemption" : "at most " + Figures.count(bound, "preemption");
    }

    /** Its own time limit is the normal end of a search that has completed a bound. */
    private Result withoutFailure(String line, boolean hasBound) {
        if (!hasTested) {
            return new Result(List.of(), Optional.empty(), runs.wasStopped() ? runs.coverage()
                    : runs.coverage(StopReason.NOT_RUN, "an assumption fails in each schedule of the first seed"));
        }
        var limits =
                Stream.concat(gaps.stream().map(ScheduleSearch::describe), NEVER_VARIED.stream()).map("    "::concat);
        return new Result(
                Stream.concat(Stream.of(line + " (within the limits below)",
                        "  this is no proof, because the search did not vary:"), limits).toList(),
                Optional.empty(),
                hasBound || runs.wasStopped() ? runs.coverage() : runs.coverage(StopReason.OUT_OF_TIME, NO_BOUND));
    }

    private static String describe(Survey.Gap gap) {
        return "in this test: " + switch (gap) {
            case MONITOR_ORDER ->
                "the order of several threads that wait for one monitor, as after notify or notifyAll";
            case SPIN_LOOP ->
                "the switches in a spin loop, or in a long computation, after a thread's first three yields";
        };
    }

    private boolean isOver() {
        return deadline.isOver() || runs.isOver();
    }

    /** The search for one bound. */
    private final class Round {
        private final int bound;
        private final AtomicReference<RunCounts> schedules = new AtomicReference<>(RunCounts.NONE);
        private final AtomicReference<@Nullable Failed> failed = new AtomicReference<>();
        /** Whether the bound has excluded a schedule. */
        private volatile boolean isBounded;
        private volatile boolean isIncomplete;

        Round(int bound) {
            this.bound = bound;
        }

        /** Each choice of the run without preemptions is one part for the workers. */
        void run() {
            var branches = visit(-1, List.of(), 0);
            runs.forEach(branches.size(), part -> vary(part, List.of(), 0, branches.get(part)),
                    _ -> "%s with %s so far, %s left".formatted(Figures.count(counts().total(), "schedule"),
                            within(bound), Progress.roughly(
                                    Math.min(deadline.remaining().toNanos(), runs.deadline().remaining().toNanos()))));
            isIncomplete |= runs.wasStopped();
        }

        private RunCounts counts() {
            return requireNonNull(schedules.get());
        }

        /** Returns what the round has shown. */
        String text() {
            var tried = Figures.count(counts().total(), "schedule") + " with " + within(bound);
            if (counts().count(RunOutcome.Kind.PASSED) < counts().total()) {
                return "of %s, %s".formatted(tried, counts().text());
            }
            return isIncomplete ? tried + " passed"
                    : counts().total() == 1 ? "the " + tried + " passes" : "all " + tried + " pass";
        }

        /** Runs all schedules that take another option at a branch, and returns whether the search continues. */
        private boolean vary(int part, List<Choice> before, int preemptions, Survey.Branch branch) {
            int used = preemptions + (branch.isPreemption() ? 1 : 0);
            if (used > bound) {
                isBounded = true;
                return true;
            }
            for (int option = 1; option < branch.options() && goesOn(part); option++) {
                var choices = Stream.concat(before.stream(), Stream.of(new Choice(branch.index(), option))).toList();
                for (var next : visit(part, choices, used)) {
                    if (!vary(part, choices, used, next)) {
                        return false;
                    }
                }
            }
            return !hasFailedBy(part) && !(isIncomplete && isOver());
        }

        private boolean goesOn(int part) {
            if (isOver()) {
                isIncomplete = true;
                return false;
            }
            return !hasFailedBy(part);
        }

        private boolean hasFailedBy(int part) {
            var first = failed.get();
            return first != null && first.part() <= part;
        }

        /** Runs one schedule, and returns its later choices unless it fails. */
        private List<Survey.Branch> visit(int part, List<Choice> choices, int preemptions) {
            var outcome = runs.run(options(choices), part, run -> {
                var own = new Failed(part, preemptions, run, planOf(choices, run));
                failed.updateAndGet(first -> first != null && first.part() <= part ? first : own);
                return new Finding.Case(own.plan());
            });
            schedules.accumulateAndGet(RunCounts.of(outcome), RunCounts::plus);
            if (outcome.kind() != RunOutcome.Kind.ABORTED) {
                hasTested = true;
            }
            if (outcome.hasFailed()) {
                return List.of();
            }
            var survey = outcome.run().recording().evidence().survey();
            gaps.addAll(survey.gaps());
            if (survey.isTruncated()) {
                isIncomplete = true;
            }
            return survey.branches();
        }
    }

    private RunOptions options(List<Choice> choices) {
        return base.exploring(Exploration.ofSchedule(choices));
    }

    /** Turns the choices into an ordinary plan. Shrinking needs a list of preemptions, and a list of all turns is the exact fallback. */
    private String planOf(List<Choice> choices, RunResult failed) {
        var plan = base.plan();
        if (choices.isEmpty()) {
            return PlanText.of(plan, failed);
        }
        try (var file = new PlanFile()) {
            var recorded = runs.tryOut(
                    options(choices).recorded(new RecordingPlan(Long.MAX_VALUE, Optional.empty()).withSwitches())
                            .planWrittenTo(file.name()))
                    .run();
            var listed = plan.scheduled(plan.threads()
                    .delayed(Optional.of(recorded.recording().switches().stream().map(Delay.class::cast).toList())));
            var again = runs.tryOut(base.planned(listed));
            return again.hasFailed() && FailureKey.of(again.run()).equals(FailureKey.of(failed))
                    ? PlanText.of(listed, again.run())
                    : Optional.of(PlanFile.read(file.name())).filter(turns -> !turns.isBlank())
                            .orElseGet(() -> PlanText.of(plan, failed));
        }
    }
}

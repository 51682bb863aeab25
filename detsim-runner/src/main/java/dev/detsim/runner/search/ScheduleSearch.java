package dev.detsim.runner.search;

import dev.detsim.RunResult;
import dev.detsim.core.plan.Delay;
import dev.detsim.core.plan.Exploration;
import dev.detsim.core.plan.Exploration.Choice;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.plan.SwitchRates;
import dev.detsim.core.trace.RecordingPlan;
import dev.detsim.core.trace.Survey;
import dev.detsim.runner.report.Failure;
import dev.detsim.runner.report.FailureGroup;
import dev.detsim.runner.report.Figures;
import dev.detsim.runner.trial.PlanFile;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs every schedule with no preemption, then every one with at most one, and so on until the time is used up. Each run repeats the
 * choices of an earlier one and changes one more, so only the current path is kept in memory.
 */
public final class ScheduleSearch {
    private static final SwitchRates ALL_POINTS = new SwitchRates(0, 0, 0, true, true);
    private static final String NOT_VARIED =
            """
                      this is no proof, because the search did not vary:
                        code without scheduling points, such as the inside of TreeMap or LinkedList; the data race detector covers it
                        random data, and the number of processors
                        timers: no preemption lasts until a sleep or a timeout ends
                        spurious wakeups, the waiter that notify wakes, and stale reads
                        faults, and the order of packets\
                    """;

    private final Workers workers;
    private final RunPlan base;
    private final long deadline;

    /** The lines that state the result, and the failure if there is one. */
    public record Result(List<String> lines, Optional<Finding> finding) {
    }

    private record Failed(int part, List<Choice> choices, int preemptions, RunResult run) {
    }

    /** Creates a search that begins now, and starts no run after this much real time. */
    public ScheduleSearch(Workers workers, Duration time) {
        this.workers = workers;
        base = workers.basePlan(ALL_POINTS);
        deadline = workers.nanos() + Math.min(time.toNanos(), Long.MAX_VALUE / 2);
    }

    /** Raises the bound until a schedule fails, none is left, or the time is over. */
    public Result run() {
        var proved = Optional.<String>empty();
        for (int bound = 0;; bound++) {
            var round = new Round(bound);
            round.run();
            var failed = round.failed.get();
            if (failed != null) {
                return new Result(List
                        .of("a schedule with %s fails%s".formatted(Figures.count(failed.preemptions(), "preemption"),
                                proved.map("; "::concat).orElse(""))),
                        Optional.of(finding(failed)));
            }
            var count = Figures.count(round.schedules.get(), "schedule");
            if (round.isIncomplete) {
                return passed(proved.orElse("no bound on preemptions was completed")
                        + "; %s with %s passed before %s".formatted(count, within(bound),
                                isOver() ? "the time was used up" : "a run was too long to vary"));
            }
            proved = Optional.of((round.schedules.get() == 1 ? "the %s with %s passes" : "all %s with %s pass")
                    .formatted(count, within(bound)));
            if (!round.isBounded) {
                return passed(proved.get() + "; no schedule has more");
            }
        }
    }

    private static String within(int bound) {
        return bound == 0 ? "no preemption" : "at most " + Figures.count(bound, "preemption");
    }

    private static Result passed(String line) {
        return new Result(Stream.concat(Stream.of(line + " (within the limits below)"), NOT_VARIED.lines()).toList(),
                Optional.empty());
    }

    private boolean isOver() {
        return workers.nanos() - deadline >= 0 || workers.isCanceled();
    }

    /** The search for one bound. */
    private final class Round {
        private final int bound;
        private final AtomicLong schedules = new AtomicLong();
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
            workers.forEach(branches.size(), part -> vary(part, List.of(), 0, branches.get(part)),
                    _ -> "%s with %s so far, %s left".formatted(Figures.count(schedules.get(), "schedule"),
                            within(bound), Workers.roughly(deadline - workers.nanos())));
            isIncomplete |= workers.isCanceled();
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
            var run = workers.run(options(choices));
            schedules.incrementAndGet();
            if (Workers.hasFailed(run)) {
                failed.updateAndGet(first -> first != null && first.part() <= part ? first
                        : new Failed(part, choices, preemptions, run));
                return List.of();
            }
            var survey = run.recording().evidence().survey();
            if (survey.isTruncated()) {
                isIncomplete = true;
            }
            return survey.branches();
        }
    }

    private RunOptions options(List<Choice> choices) {
        return workers.options(base).exploring(Exploration.ofSchedule(choices));
    }

    /** Turns the choices into an ordinary plan. Shrinking needs a list of preemptions, and a list of all turns is the exact fallback. */
    private Finding finding(Failed failed) {
        var location = Figures.count(failed.preemptions(), "preemption");
        if (failed.choices().isEmpty()) {
            return Finding.of(0, location, base, failed.run());
        }
        try (var file = new PlanFile()) {
            var recorded = workers.run(options(failed.choices())
                    .recorded(new RecordingPlan(Long.MAX_VALUE, Optional.empty()).withSwitches())
                    .planWrittenTo(file.name()));
            var listed = base.scheduled(base.threads()
                    .delayed(Optional.of(recorded.recording().switches().stream().map(Delay.class::cast).toList())));
            var run = workers.run(workers.options(listed));
            return Workers.hasFailed(run) && FailureGroup.signature(run).equals(FailureGroup.signature(failed.run()))
                    ? Finding.of(0, location, listed, run)
                    : new Finding(0, 1, location, FailureGroup.signature(failed.run()), Failure.headline(failed.run()),
                            PlanFile.read(file.name()));
        }
    }
}

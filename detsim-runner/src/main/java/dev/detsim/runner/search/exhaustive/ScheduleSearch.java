package dev.detsim.runner.search.exhaustive;

import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.SwitchRates;
import dev.detsim.core.trace.Survey;
import dev.detsim.runner.common.Deadline;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.finding.Coverage;
import dev.detsim.runner.finding.StopReason;
import dev.detsim.runner.plan.UndisturbedRun;
import dev.detsim.runner.run.RunOutcome;
import dev.detsim.runner.run.Runs;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Runs every schedule with no preemption, then every one with at most one, and so on until the time is used up. If the test has
 * scenarios, a {@link ScenarioAgenda} divides the time among them.
 */
public final class ScheduleSearch {
    private static final SwitchRates ALL_POINTS = new SwitchRates(0, 0, 0, true, true);
    private static final List<String> NEVER_VARIED = List.of(
            "code without scheduling points, such as the inside of TreeMap or LinkedList",
            "the steps inside a call to java.util.concurrent, and a preemption just before a thread leaves a monitor",
            "random data, and the number of processors", "timers: no preemption lasts until a sleep or a timeout ends",
            "spurious wakeups, and stale reads", "faults, and the order of packets");

    private static final String NO_BOUND = "no bound on preemptions was completed";

    private final Runs runs;
    private final RunOptions base;
    private final Deadline deadline;
    private final Set<Survey.Gap> gaps = EnumSet.noneOf(Survey.Gap.class);
    /** Whether any schedule has come past its assumptions. */
    private boolean hasTested;

    /** The lines that state the result, the failure if there is one, and how far the search has come. */
    public record Result(List<String> lines, Optional<FailingCases> failure, Coverage coverage) {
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
            var round = ScheduleRound.start(runs, deadline, base, bound);
            if (round.scenarios() > 0) {
                note(round);
                return search(new ScenarioAgenda(round.scenarios()));
            }
            round.finish(Long.MAX_VALUE, round::tried);
            note(round);
            if (round.failure().isPresent()) {
                return withFailure(round.failure().get(), proved.map("; "::concat).orElse(""));
            }
            if (!round.isComplete()) {
                var why =
                        deadline.isOver() || runs.wasStopped() ? "the time was used up" : "a run was too long to vary";
                return withoutFailure("%s; %s before %s".formatted(proved.orElse(NO_BOUND), round.text(), why),
                        List.of(), proved.isPresent());
            }
            proved = Optional.of(round.text());
            if (round.excluded() == 0) {
                return withoutFailure(
                        proved.get() + (gaps.isEmpty() ? "; no schedule has more" : "; the search can vary no more"),
                        List.of(), true);
            }
        }
    }

    private Result search(ScenarioAgenda agenda) {
        while (agenda.hasNext() && !deadline.isOver() && !runs.isOver()) {
            var job = agenda.next();
            var settings = base.plan().settings().with(PlanSettings.Option.SCENARIO,
                    job.scenario() == 0 ? "" : Integer.toString(job.scenario()));
            var round = ScheduleRound.start(runs, deadline, base.planned(base.plan().with(settings)), job.bound());
            round.finish(job.limit(), agenda::tried);
            note(round);
            if (round.failure().isPresent()) {
                return withFailure(round.failure().get(), " in %s, after %s".formatted(job.name(),
                        Figures.count(runs.count(), "run")));
            }
            agenda.add(job, round);
        }
        var line = "the schedule search %s after %s"
                .formatted(deadline.isOver() || runs.wasStopped() ? "used up its time" : "ended", agenda.text());
        return withoutFailure(agenda.hasBound() ? line : NO_BOUND + "; " + line, agenda.bounds(),
                agenda.hasBound());
    }

    private void note(ScheduleRound round) {
        gaps.addAll(round.gaps());
        hasTested |= round.counts().count(RunOutcome.Kind.ABORTED) < round.counts().total();
    }

    private Result withFailure(ScheduleRound.Failed failed, String detail) {
        var location = Figures.count(failed.preemptions(), "preemption");
        return new Result(List.of("a schedule with %s fails%s".formatted(location, detail)),
                Optional.of(
                        FailingCases.of(0, CaseLabel.of(List.of(location)), runs.identity(), failed.run(),
                                failed.plan())),
                runs.coverage());
    }

    /** Its own time limit is the normal end of a search that has completed a bound. */
    private Result withoutFailure(String line, List<String> details, boolean hasBound) {
        if (!hasTested) {
            return new Result(List.of(), Optional.empty(), runs.wasStopped() ? runs.coverage()
                    : runs.coverage(StopReason.NOT_RUN, "an assumption fails in each schedule of the first seed"));
        }
        var limits = Stream.concat(gaps.stream().map(ScheduleSearch::describe), NEVER_VARIED.stream()).toList();
        var coverage =
                hasBound || runs.wasStopped() ? runs.coverage() : runs.coverage(StopReason.OUT_OF_TIME, NO_BOUND);
        return new Result(
                Stream.of(Stream.of(line + " (within the limits below)"), details.stream().map("  "::concat),
                        Stream.of("  this is no proof, because the search did not vary:"),
                        limits.stream().map("    "::concat))
                        .flatMap(lines -> lines).toList(),
                Optional.empty(),
                coverage.leavingOut(Stream.concat(Stream.of("the schedules beyond this result: " + line),
                        limits.stream().map("not varied: "::concat))));
    }

    private static String describe(Survey.Gap gap) {
        return "in this test: " + switch (gap) {
            case MONITOR_ORDER ->
                "the order of several threads that wait for one monitor, as after notify or notifyAll";
            case SPIN_LOOP ->
                "the switches in a spin loop, or in a long computation, after a thread's first three yields";
        };
    }
}

package dev.detsim.runner.search.exhaustive;

import static java.util.Objects.requireNonNull;

import dev.detsim.RunResult;
import dev.detsim.core.plan.Delay;
import dev.detsim.core.plan.Exploration;
import dev.detsim.core.plan.Exploration.Choice;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.ThreadPlan;
import dev.detsim.core.trace.RecordingPlan;
import dev.detsim.core.trace.Survey;
import dev.detsim.runner.common.Deadline;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.finding.Occurrence;
import dev.detsim.runner.plan.PlanFile;
import dev.detsim.runner.run.Progress;
import dev.detsim.runner.run.RunOutcome;
import dev.detsim.runner.run.Runs;
import dev.detsim.runner.run.Tally;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the schedules of one plan within a bound on preemptions. Each run repeats the choices of an earlier one and changes one more, so only
 * the current path is kept in memory.
 */
final class ScheduleRound {
    private final Runs runs;
    private final Deadline deadline;
    private final RunOptions base;
    private final int bound;
    private final Set<Survey.Gap> gaps = new ConcurrentSkipListSet<>();
    private final AtomicReference<RunCounts> schedules = new AtomicReference<>(RunCounts.NONE);
    private final AtomicReference<@Nullable Failed> failed = new AtomicReference<>();
    private final AtomicLong excluded = new AtomicLong();
    private List<Survey.Branch> branches = List.of();
    private long limit;
    private volatile boolean isIncomplete;
    private int scenarios;

    /** A failing schedule, with the text of its plan. */
    record Failed(int part, int preemptions, RunResult run, String plan) {
    }

    private ScheduleRound(Runs runs, Deadline deadline, RunOptions base, int bound) {
        this.runs = runs;
        this.deadline = deadline;
        this.base = base;
        this.bound = bound;
    }

    /** Returns a round that has run its first schedule. */
    static ScheduleRound start(Runs runs, Deadline deadline, RunOptions base, int bound) {
        var round = new ScheduleRound(runs, deadline, base, bound);
        round.branches = round.withinBound(round.visit(-1, List.of(), 0), 0);
        return round;
    }

    /** Runs the other schedules, and gives up after more than {@code most}. Each choice of the first schedule is one part for the workers. */
    void finish(long most, Supplier<String> progress) {
        limit = most;
        runs.forEach(branches.size(), part -> vary(part, List.of(), 0, branches.get(part)),
                _ -> runs.trial().say("%s so far, %s left".formatted(progress.get(), Progress.roughly(
                        Math.min(deadline.remaining().toNanos(), runs.deadline().remaining().toNanos())))));
        isIncomplete |= runs.wasStopped() || isOverLimit();
    }

    Optional<Failed> failure() {
        return Optional.ofNullable(failed.get());
    }

    boolean isComplete() {
        return !isIncomplete;
    }

    boolean isOverLimit() {
        return counts().total() > limit;
    }

    /** Returns the number of options that the bound has excluded. The next bound adds at least so many schedules. */
    long excluded() {
        return excluded.get();
    }

    /** Returns the number of small scenarios that the first schedule has declared. */
    int scenarios() {
        return scenarios;
    }

    Set<Survey.Gap> gaps() {
        return gaps;
    }

    /** Returns the number of schedules so far and their bound, in words. */
    String tried() {
        return Figures.count(counts().total(), "schedule") + " with " + within(bound);
    }

    RunCounts counts() {
        return requireNonNull(schedules.get());
    }

    /** Returns what the round has shown. */
    String text() {
        var tried = tried();
        if (counts().count(RunOutcome.Kind.PASSED) < counts().total()) {
            return "of %s, %s".formatted(tried, counts().text());
        }
        return isIncomplete ? tried + " passed"
                : counts().total() == 1 ? "the " + tried + " passes" : "all " + tried + " pass";
    }

    /** Runs all schedules that take another option at a branch, and returns whether the search continues. */
    private boolean vary(int part, List<Choice> before, int preemptions, Survey.Branch branch) {
        int used = preemptions + (branch.isPreemption() ? 1 : 0);
        for (int option = 1; option < branch.options() && goesOn(part); option++) {
            var choices = Stream.concat(before.stream(), Stream.of(new Choice(branch.index(), option))).toList();
            for (var next : withinBound(visit(part, choices, used), used)) {
                if (!vary(part, choices, used, next)) {
                    return false;
                }
            }
        }
        return !hasFailedBy(part) && !(isIncomplete && isOver());
    }

    /** Returns the branches that a schedule with so many preemptions may take, and counts the options of the others. */
    private List<Survey.Branch> withinBound(List<Survey.Branch> all, int preemptions) {
        if (preemptions < bound) {
            return all;
        }
        excluded.addAndGet(
                all.stream().filter(Survey.Branch::isPreemption).mapToLong(branch -> branch.options() - 1).sum());
        return all.stream().filter(branch -> !branch.isPreemption()).toList();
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
        var options = runs.count() == 0 ? options(choices) : runs.limited(options(choices));
        var outcome = runs.run(options, part, run -> {
            var own = new Failed(part, preemptions, run, planOf(choices, run));
            if (Tally.hasFailed(run) || run.tainted()) {
                failed.updateAndGet(first -> first != null && first.part() <= part ? first : own);
            }
            return new Occurrence.Case(own.plan());
        });
        schedules.accumulateAndGet(RunCounts.of(outcome), RunCounts::plus);
        runs.reportCutOff(outcome, "a schedule with " + Figures.count(preemptions, "preemption"), Optional::empty);
        if (outcome.hasFailed() || outcome.cutOff().isPresent()) {
            return List.of();
        }
        var survey = outcome.run().recording().evidence().survey();
        gaps.addAll(survey.gaps());
        if (choices.isEmpty()) {
            scenarios = survey.scenarios();
        }
        if (survey.isTruncated()) {
            isIncomplete = true;
        }
        return survey.branches();
    }

    static String within(int bound) {
        return bound == 0 ? "no preemption" : "at most " + Figures.count(bound, "preemption");
    }

    private boolean isOver() {
        return isOverLimit() || deadline.isOver() || runs.isOver();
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
            var listed = plan.scheduled(threadsOf(recorded));
            var again = runs.tryOut(base.planned(listed));
            return again.hasFailed() && runs.identity().areSame(again.run(), failed)
                    ? PlanText.of(listed, again.run())
                    : Optional.of(PlanFile.read(file.name())).filter(turns -> !turns.isBlank())
                            .orElseGet(() -> PlanText.of(plan, failed));
        }
    }

    /** Lists a run's preemptions. To remove calls from a scenario, shrinking turns them into delays, if the test allows those. */
    private ThreadPlan threadsOf(RunResult recorded) {
        var threads = base.plan().threads();
        var allowed =
                scenarios > 0 ? runs.trial().plan().options(recorded.seed()).plan().threads().often() : threads.often();
        return new ThreadPlan(threads.switches(), threads.speeds(), allowed,
                Optional.of(recorded.recording().switches().stream().map(Delay.class::cast).toList()), Optional.empty(),
                true);
    }
}

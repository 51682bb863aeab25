package dev.detsim.runner.run;

import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.runner.common.Deadline;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.common.Plain;
import dev.detsim.runner.common.RealClocks;
import dev.detsim.runner.common.SeedRunner;
import dev.detsim.runner.finding.Bug;
import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.Coverage;
import dev.detsim.runner.finding.FailureIdentity;
import dev.detsim.runner.finding.Occurrence;
import dev.detsim.runner.finding.Refusal;
import dev.detsim.runner.finding.StopReason;
import dev.detsim.runner.finding.TestRecord;
import dev.detsim.runner.finding.Triggers;
import dev.detsim.runner.jvm.Conditions;
import dev.detsim.runner.jvm.Forks;
import dev.detsim.runner.jvm.SeedProcess;
import dev.detsim.runner.plan.Trial;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Executes the runs of one check. It owns their JVMs, the workers, the deadline and the progress lines. Each run is classified once by the
 * {@link Triage}, and goes into the {@link TestRecord} before the check sees it, so a check cannot lose a failure.
 */
public final class Runs implements AutoCloseable {
    /** The longest that a finding waits for earlier parts of a search before it is printed. */
    private static final Duration POLL = Duration.ofSeconds(1);

    private final RunContext context;
    private final Trial trial;
    private final SearchState state;
    private final RunTarget target;
    private final ControlRuns controls;

    /** Creates the executor of a check. */
    public Runs(RunContext context, Trial trial, Check check, Supplier<Deadline> deadline) {
        this(context, trial, new SearchState(check, deadline, context.record()), Integer.MAX_VALUE);
    }

    private Runs(RunContext context, Trial trial, SearchState state, int mostJvms) {
        this.context = context;
        this.trial = trial;
        this.state = state;
        this.target = new RunTarget(trial, context.jvms(), mostJvms);
        this.controls = new ControlRuns(this, target, state.check);
    }

    /** Returns an executor for other seeds or for a plan, as part of the same check. The caller closes it. */
    public Runs of(Trial other) {
        return new Runs(context, other, state, other.plan().seeds().count());
    }

    public Trial trial() {
        return trial;
    }

    public RunContext context() {
        return context;
    }

    public FailureIdentity identity() {
        return context.triage().identity();
    }

    public TestRecord record() {
        return context.record();
    }

    /** Returns the current deadline of the check. That of a sweep moves with the weight of its test. */
    public Deadline deadline() {
        return state.deadline.get();
    }

    /** Returns the number of recorded runs. */
    public long count() {
        return record().runs(state.check);
    }

    /** Runs the seeds of the trial. */
    public SweepResult sweep(SeedRules rules) {
        var runner = new SeedReuse(trial).around(target.visible(), context.time().first().runs().isEmpty());
        return ended(new SweepDriver(this, rules).run(trial.plan(), runner, target.clocks()));
    }

    /** Takes the runs of the trial's seeds from the files of shards. */
    public SweepResult sweep(SeedRules rules, SeedRunner shards, RealClocks clocks) {
        return ended(new SweepDriver(this, rules).run(trial.plan().inOrder(), shards, clocks));
    }

    private SweepResult ended(SweepResult sweep) {
        sweep.earlyStop().filter(stop -> stop != StopReason.COMPLETE).ifPresent(stop -> state.stop = stop);
        return sweep;
    }

    /**
     * Makes one run and records it. Any thread may call this method.
     *
     * @param order  the position of the run in its search
     * @param origin describes how to repeat the run, and is called only if it has failed or has a notice
     */
    public RunOutcome run(RunOptions options, int order, Function<RunResult, Occurrence.Origin> origin) {
        return add(tryOut(options), order, origin);
    }

    /** Makes a run without recording it: one that repeats a recorded failure, or one that the caller will {@link #add}. */
    public RunOutcome tryOut(RunOptions options) {
        return tryOut(options, Triggers.NONE);
    }

    /** Does the same for a case whose baseline entry may depend on its faults. */
    public RunOutcome tryOut(RunOptions options, Triggers triggers) {
        return context.triage().classify(trial.subject(), options, unclassified(options), controls, triggers);
    }

    /** Makes a run of any trial for an oracle, whose result the search reads itself. The run is counted, and has no other effect on the test. */
    public RunResult probe(Trial other, RunOptions options) {
        try (var own = new RunTarget(other, context.jvms(), 1)) {
            var run = own.run(options);
            record().countRun(state.check);
            if (run.tainted() && other.settings().execution().forks().isEmpty()) {
                state.countLeftover();
            }
            return run;
        }
    }

    /** Notes that a run has no result, because it did not end. The check then counts as cut off. */
    public void addCutOff(String reason) {
        state.cutOff = Optional.of(reason);
    }

    /** Does the same, and returns the result as the world has left it. */
    public RunResult unclassified(RunOptions options) {
        return timed(options, target::run);
    }

    /** Returns options with which a run that starts now ends soon after the deadline of a budget. Pass its outcome to {@link #reportCutOff}. */
    public RunOptions limited(RunOptions options) {
        return limited(options, deadline());
    }

    RunOptions limited(RunOptions options, Deadline deadline) {
        long usual = Math.max(context.time().first().coldTime().toNanos(), state.longestNanos.get());
        if (!context.time().isBudgeted()) {
            return options;
        }
        return state.check.has(Check.Trait.LIMITS_EACH_RUN)
                ? Overruns.limitedToPart(options, deadline, Duration.ofNanos(usual))
                : Overruns.limited(options, deadline, Duration.ofNanos(usual));
    }

    /** Makes a run. One without a cut-off time shows how long the limited ones may need. */
    RunResult timed(RunOptions options, Function<RunOptions, RunResult> runner) {
        if (!context.time().isBudgeted() || options.cutOff().isPresent()) {
            return runner.apply(options);
        }
        long start = trial.around().clocks().nanos();
        var run = runner.apply(options);
        state.longestNanos.accumulateAndGet(trial.around().clocks().nanos() - start, Math::max);
        return run;
    }

    /**
     * Prints a warning if a run was cut off, because it may have been in an endless loop. The origin is empty if no plan repeats the run.
     *
     * @return the run's name, and a line that says how to repeat it; empty unless it was cut off
     */
    public Optional<String> reportCutOff(RunOutcome outcome, String name,
            Supplier<Optional<Occurrence.Origin>> origin) {
        return outcome.cutOff().map(thread -> {
            addCutOff(name + " did not end within detsim.budget");
            var run = outcome.run();
            String repeat = origin.get().map(own -> new Occurrence(state.check, trial.subject(), 0, own, run, Map.of()))
                    .map(finding -> "reproduce: " + context.log().commandFor(finding))
                    .orElse("To repeat it, run the search without detsim.budget");
            trial.warn(Plain.text("""
                    %s is not judged: detsim.budget has cut it off at %s of virtual time. Look for an endless loop.
                    Busiest thread: %s
                    %s""".formatted(name, Figures.seconds(run.nanos()), thread.stripTrailing(), repeat)));
            return Plain.text(name + "\n" + repeat);
        });
    }

    /** Repeats the trial's only run with its files, for a report. Its output goes where that of a sweep would. */
    public RunOutcome show(Occurrence failed) {
        var options = trial.plan().options(trial.plan().seeds().at(0)).shown(target.printingOfSweep());
        return context.triage().repeating(failed).classify(trial.subject(), options,
                target.visible().run(options, trial.body()), controls, Triggers.NONE);
    }

    /** Classifies a run that was made in a special JVM. */
    public RunOutcome classify(RunOptions options, RunResult run) {
        return context.triage().classify(trial.subject(), options, run, controls, Triggers.NONE);
    }

    /** Records the run of a seed. */
    public RunOutcome addSeed(RunOptions options, RunResult run) {
        var origin = new Occurrence.Seed(options.plan());
        var suspect = new Occurrence(state.check, trial.subject(), 0, origin, run, Sweep.hasEndedWell(run) ? Map.of()
                : context.triage().classify(trial.subject(), options, run, Controls.NONE, Triggers.NONE).failures());
        return add(suspect.failures().isEmpty() ? classify(options, run)
                : context.log().examine(suspect, () -> classify(options, run)), 0, _ -> origin);
    }

    /** Records a classified run, unless it was only cut off, and returns it. The other parameters are those of {@link #run}. */
    public RunOutcome add(RunOutcome outcome, int order, Function<RunResult, Occurrence.Origin> origin) {
        if (outcome.cutOff().isPresent() && !state.check.has(Check.Trait.LIMITS_EACH_RUN) && !isCanceled()) {
            state.stop = StopReason.OUT_OF_TIME;
        }
        if (outcome.kind() == RunOutcome.Kind.CUT_OFF) {
            return outcome;
        }
        var run = outcome.run();
        if (run.tainted() || Sweep.isStuck(run)) {
            state.isHarmed = true;
        }
        record().countRun(state.check);
        state.addEvidence(outcome);
        outcome.known().forEach(known -> record().add(state.check, known, 1));
        outcome.refused().values().stream().findFirst().ifPresent(reason -> refuse(outcome, reason));
        if (state.check.has(Check.Trait.MEETS_CONDITIONS)) {
            run.counters().entrySet().stream().filter(counter -> counter.getValue() > 0).map(Map.Entry::getKey)
                    .forEach(context.counted()::add);
        }
        if (outcome.hasFailed()) {
            var finding = new Occurrence(state.check, trial.subject(), order, origin.apply(run),
                    record().failures() < Sweep.MOST_RECORDED ? run : Sweep.withoutEvents(run), outcome.failures(),
                    outcome.missing());
            record().findings().add(finding);
            context.log().add(finding);
        } else if (!state.check.has(Check.Trait.REPEATS_SEEDS) && outcome.refused().isEmpty()) {
            run.recording().symptoms().likelyBugs().forEach(bug -> record().findings().addNotice(new Bug.Observed(bug),
                    () -> new Occurrence(state.check, trial.subject(), order, origin.apply(run),
                            Sweep.withoutEvents(run),
                            Map.of())));
        }
        if (state.check.has(Check.Trait.RUNS_SEEDS) && outcome.kind() == RunOutcome.Kind.PASSED) {
            record().passingSeeds().add(run);
        }
        return outcome;
    }

    /** Only the sweep decides that a test runs without simulation. In any other check, a refusal makes that check incomplete. */
    private void refuse(RunOutcome outcome, String reason) {
        state.refusal = Optional.of(reason);
        if (state.check.isSweep()) {
            var tests = outcome.refused().keySet().stream().filter(test -> reason.equals(outcome.refused().get(test)))
                    .collect(Collectors.toSet());
            var kind = controls.kindOf(reason);
            record().add(new Refusal(reason, Refusals.part(trial.subject(), tests), kind));
            if (kind != Refusal.Kind.CALL || tests.contains(TestRecord.WHOLE)
                    || !tests.stream().allMatch(test -> controls.isOccasional(test, outcome.run().seed()))) {
                state.isAlwaysRefused = true;
            }
        }
    }

    /** Returns whether a refusal ends the sweep. If only some seeds make the call, the others can still find a bug. */
    boolean isAlwaysRefused() {
        return state.isAlwaysRefused;
    }

    /**
     * Calls {@code part} in parallel for the indexes below {@code count}, until one returns false or the check {@link #isOver}. A part before
     * the one that returned false is never left out.
     *
     * @param progress prints a progress line for the number of finished parts
     */
    public void forEach(int count, IntPredicate part, IntConsumer progress) {
        var last = new AtomicInteger(count);
        try (var pool = new OrderedPool<>(count, trial.plan().parallel(), index -> {
            if (index <= last.get() && (isOver() || !part.test(index))) {
                last.accumulateAndGet(index, Math::min);
            }
            return index;
        })) {
            for (int done = 0; done <= last.get() && pool.advance();) {
                var finished = pool.next(Collections.min(List.of(POLL, nextLine().remaining())));
                context.log().publish(finished.orElse(Integer.MAX_VALUE));
                done += finished.isPresent() ? 1 : 0;
                if (nextLine().isOver()) {
                    state.nextLine = null;
                    progress.accept(done);
                }
            }
            var _ = isCanceled(); // Only this thread sees an interrupt, and the workers have to stop too.
        }
        context.log().publish(Integer.MAX_VALUE);
    }

    private Deadline nextLine() {
        if (state.nextLine == null) {
            state.nextLine = trial.nextProgressLine();
        }
        return state.nextLine;
    }

    /** Returns a listener that prints progress lines for a number of seeds. */
    public Progress progress(String label, int seeds) {
        var progress = new Progress(label, seeds, trial.settings().output().progress(), trial.around().clocks()::nanos,
                trial.around().console().err());
        progress.watch(trial.plan());
        progress.endBy(() -> deadline().remaining().toNanos());
        return progress;
    }

    /** Returns a JVM with special conditions, which the caller closes. */
    public SeedProcess jvm(Conditions conditions) {
        return context.jvms().start(trial.subject().type(), trial.withPlanOptions(conditions));
    }

    /** Returns a JVM for each of these conditions, which the caller closes. */
    public Forks jvms(List<Conditions> conditions) {
        return new Forks(context.jvms(), trial.subject(), conditions.stream().map(trial::withPlanOptions).toList());
    }

    boolean isCanceled() {
        if (context.isCanceled().getAsBoolean() || Thread.currentThread().isInterrupted()) {
            state.stop = StopReason.CANCELED;
        }
        return state.stop == StopReason.CANCELED;
    }

    /** Returns whether the check has to stop. Call it only if work remains, because the check counts as incomplete once it returns true. */
    public boolean isOver() {
        if (!isCanceled() && deadline().isOver()) {
            state.stop = StopReason.OUT_OF_TIME;
        }
        return wasStopped();
    }

    /** Returns whether the check was stopped while work remained. */
    public boolean wasStopped() {
        return state.stop != StopReason.COMPLETE;
    }

    /** Returns whether a run has hung or left a thread behind, so that no further case should start. */
    public boolean isHarmed() {
        return state.isHarmed;
    }

    /** Returns the number of the check's failures. */
    public int failures() {
        return state.failures();
    }

    /** Returns whether the check has found a failure. */
    public boolean hasFailed() {
        return failures() > 0;
    }

    /** Notes how much of its work the check has done, from which the closing table estimates a sufficient budget. */
    public void addProgress(long done, long all) {
        record().addProgress(state.check, (double) Math.max(1, done) / (double) Math.max(1, all));
    }

    /** Notes how far a shard has come with its part of the check. */
    public void addShard(Coverage part) {
        state.add(part);
    }

    /** Returns the coverage of the check, from what has happened to its runs. */
    public Coverage coverage() {
        return state.coverage();
    }

    /** Returns the coverage of a check that knows why it is incomplete. */
    public Coverage coverage(StopReason status, String reason) {
        return new Coverage(state.check, status, count(), Optional.of(reason));
    }

    @Override
    public void close() {
        target.close();
    }
}

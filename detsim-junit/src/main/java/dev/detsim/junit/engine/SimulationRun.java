package dev.detsim.junit.engine;

import dev.detsim.Race;
import dev.detsim.RunResult;
import dev.detsim.core.plan.Printing;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.StopAt;
import dev.detsim.core.run.SharedStatics;
import dev.detsim.core.run.Worlds;
import dev.detsim.runner.check.Ledger;
import dev.detsim.runner.jvm.ForkedClocks;
import dev.detsim.runner.jvm.SeedProcesses;
import dev.detsim.runner.option.Knob;
import dev.detsim.runner.option.Knobs;
import dev.detsim.runner.report.CheckReport;
import dev.detsim.runner.report.Failure;
import dev.detsim.runner.report.FailureReport;
import dev.detsim.runner.report.Fingerprint;
import dev.detsim.runner.report.Fingerprints;
import dev.detsim.runner.report.HashFile;
import dev.detsim.runner.report.Progress;
import dev.detsim.runner.report.Summary;
import dev.detsim.runner.report.TestReport;
import dev.detsim.runner.report.WriteNotice;
import dev.detsim.runner.shard.MergedUnits;
import dev.detsim.runner.sweep.FailureLog;
import dev.detsim.runner.sweep.Listener;
import dev.detsim.runner.sweep.SeedRunner;
import dev.detsim.runner.sweep.Subject;
import dev.detsim.runner.sweep.Sweep;
import dev.detsim.runner.sweep.SweepPlan;
import dev.detsim.runner.sweep.SweepResult;
import dev.detsim.runner.sweep.Tally;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;

/** One simulation: its sweep, what is printed, and the verdict. */
final class SimulationRun {
    private static final Duration PROGRESS = Duration.ofSeconds(10);
    /** Number of failing seeds that a flaky-test search names for each class; it may find thousands. */
    private static final int NAMED_IN_HUNT = 10;

    private final Trial trial;
    private final Subject subject;
    private final SweepPlan plan;
    private final Surroundings around;
    private final Knobs knobs;
    private final RunFiles files;
    private final Judge judge;
    private @Nullable SweepResult swept;
    /** What other jobs have found under its seeds. */
    private @Nullable MergedUnits merged;
    private @Nullable Consumer<List<TestReport>> interim;
    private Optional<Throwable> earlierFailure = Optional.empty();
    private int named;

    SimulationRun(Trial trial, Budget budget, Knobs knobs) {
        this.trial = trial;
        this.subject = trial.subject();
        this.plan = trial.plan();
        this.around = trial.around();
        this.knobs = knobs;
        this.files = RunFiles.of(knobs, subject.type());
        var reruns = new Reruns(trial, new Rerun(trial.with(budget), budget, !isSingle()), files, isHunt());
        this.judge = new Judge(trial,
                () -> new FailureReport(around.tool(), fingerprint(), knobs, around.replays()), reruns::of);
    }

    /** Takes the results of its seeds from here, and runs only what is to be explained. */
    SimulationRun reading(MergedUnits results) {
        merged = results;
        return this;
    }

    /** Hands the entries of the failures so far to {@code sink} whenever a seed fails. */
    SimulationRun saving(Consumer<List<TestReport>> sink) {
        interim = sink;
        return this;
    }

    /** Makes the verdict this failure if the sweep finds none. */
    SimulationRun failingAtLeastBy(Throwable failure) {
        earlierFailure = Optional.of(failure);
        return this;
    }

    Trial trial() {
        return trial;
    }

    Knobs knobs() {
        return knobs;
    }

    /** Runs the seeds, whose results {@code each} gets in their order, and judges nothing; {@code failed} gets those that fail. */
    SweepResult sweep(SeedProcesses jvms, Consumer<RunResult> each, Consumer<RunResult> failed,
            Predicate<Tally> enough) {
        var progress = progress(subject.spoken(), plan.seeds().count());
        return logged(jvms, log(new Told(listener(progress), each), failed), progress, enough);
    }

    /** Runs it, in JVMs of {@code jvms} if there are to be others. */
    Verdicts run(SeedProcesses jvms, Predicate<Tally> enough) {
        compareFingerprint();
        Worlds.prefixOutput(knobs.text(Knob.OUTPUT).filter("prefixed"::equals).isPresent());
        var share = knobs.share(Knob.CHECK);
        var progress = progress(subject.spoken(), plan.seeds().count());
        var ledger = new Ledger(share.orElse(0), listener(progress));
        var result = logged(jvms, log(ledger, this::announce), progress, enough);
        swept = result;
        var refusal = Refusals.first(subject, result);
        if (refusal.isPresent()) {
            around.console().err().println(Refusals.text(subject, refusal.get()));
            return Verdicts.refused(refusal.get());
        }
        if (plan.seeds().count() > 1 && !isHunt()) {
            around.console().err().println(Summary.of(subject, plan.seeds(), result, knobs.isOn(Knob.COUNTERS)));
            warnOfSharedStatics();
        }
        var whole = earlierFailure.filter(_ -> result.passed()).map(TestExecutionResult::failed)
                .or(() -> judge.whole(result, plan.seeds().count())).orElseGet(() -> check(jvms, ledger, enough));
        return new Verdicts(whole, judge.tests(result.tally()), result.tally().seeds(), refusal);
    }

    /** The sweep; empty if there was none yet. */
    Optional<SweepResult> swept() {
        return Optional.ofNullable(swept);
    }

    /** What became of its tests, for machines: it has begun then, and ended so. */
    List<TestReport> reports(Instant began, Verdicts verdicts, Collection<Race> races) {
        return swept == null ? List.of() : new TestReports(trial, knobs, began, judge).of(swept, verdicts, races);
    }

    private void warnOfSharedStatics() {
        var names = SharedStatics.loadedTooEarly();
        if (!names.isEmpty()) {
            around.console().err().println("detsim: " + names.size()
                    + " classes were loaded before the agent started, so all seeds and nodes share their static fields: "
                    + String.join(", ", names) + ". Start the JVM with -javaagent:<path of detsim-agent.jar>");
        }
    }

    private FailureLog log(Listener next, Consumer<RunResult> failed) {
        var reports = new TestReports(trial, knobs, Instant.now(), judge);
        return new FailureLog(next, run -> Refusals.of(subject, run).isEmpty(), failed, soFar -> {
            if (interim != null) {
                interim.accept(reports.interim(soFar));
            }
        });
    }

    /** A single seed prints its own result. */
    private void announce(RunResult failed) {
        if (!isSingle() && (!isHunt() || named++ < NAMED_IN_HUNT)) {
            around.console().err().println("detsim: " + Failure.inBrief(subject, failed));
        }
    }

    private SweepResult logged(SeedProcesses jvms, FailureLog log, Progress progress, Predicate<Tally> enough) {
        var result = sweep(jvms, log, progress, enough);
        log.flush();
        return result;
    }

    private SweepResult sweep(SeedProcesses jvms, Listener listener, Progress progress, Predicate<Tally> enough) {
        var stop = knobs.text(Knob.STOP_AT).flatMap(StopAt::parse);
        if (stop.isPresent()) {
            return sweep(DebuggedRun.of(trial, stop.get()), new Sweep(plan, around.clocks(), listener), progress,
                    enough);
        }
        if (merged != null) {
            return sweep(merged, new Sweep(plan.inOrder(), merged, listener), progress, enough);
        }
        var forks = trial.forks(jvms, knobs.count(Knob.FORKS));
        if (forks.isEmpty()) {
            return sweep(around.runner(), new Sweep(plan, around.clocks(), listener), progress, enough);
        }
        try (var others = forks.get()) {
            var sweep = new Sweep(plan, new ForkedClocks(around.clocks(), others), listener);
            return sweep(others, sweep, progress, enough);
        }
    }

    private SweepResult sweep(SeedRunner runner, Sweep sweep, Progress progress, Predicate<Tally> enough) {
        var planned = PlannedRun.of(knobs, runner, this::fingerprint, around.console().err());
        try (var _ = LastWords.of(() -> around.console().err().println(progress.line() + "; the JVM was shut down"))) {
            return sweep.run((options, simBody) -> {
                var result = planned.run(recorded(options), simBody);
                printIfSingle(result);
                return result;
            }, trial.body(), enough);
        }
    }

    /** A hunt ends with a table of its own. */
    private boolean isHunt() {
        return subject.isOrdinary() && knobs.duration(Knob.HUNT).isPresent();
    }

    private boolean isSingle() {
        return plan.seeds().count() == 1;
    }

    /** Events and plan of an only seed are wanted whether it fails or not. */
    private RunOptions recorded(RunOptions options) {
        return isSingle() ? files.of(options) : options.shown(printing());
    }

    /** Most seeds pass, and what they print would hide the rest. */
    private Printing printing() {
        if (knobs.text(Knob.OUTPUT).isPresent() || Worlds.isDebugged()) {
            return Printing.AT_ONCE;
        }
        var shown = isHunt() ? Printing.NOTHING : Printing.OF_FAILURES;
        return files.output().map(shown::to).orElse(shown);
    }

    private Progress progress(String what, int seeds) {
        return new Progress(what, seeds, knobs.duration(Knob.PROGRESS).orElse(PROGRESS), around.clocks()::nanos,
                around.console().err());
    }

    private Listener listener(Progress progress) {
        return knobs.text(Knob.HASHES).<Listener>map(file -> new HashFile(file, subject.qualified(), progress))
                .orElse(progress);
    }

    private void printIfSingle(RunResult result) {
        if (isSingle()) {
            around.console().out().println(Summary.ofSeed(result));
            if (result.passed() && !files.watch().told().isEmpty()) {
                around.console().out().println(WriteNotice.of(result));
            }
        }
    }

    private TestExecutionResult check(SeedProcesses jvms, Ledger ledger, Predicate<Tally> enough) {
        var seeds = ledger.reversed().count();
        if (seeds == 0) {
            return TestExecutionResult.successful();
        }
        var outcome = new CheckRun(trial).run(jvms, ledger,
                progress(subject.spoken() + ", check", seeds), enough);
        around.console().err().println(Summary.ofCheck(subject.spoken(), outcome.sweep(), seeds, outcome.jvms()));
        var report = new CheckReport(around.tool(), fingerprint(), knobs);
        return outcome.mismatch().map(report::error).map(TestExecutionResult::failed)
                .or(() -> judge.stopped(outcome.sweep(), plan.seeds().count()))
                .orElseGet(TestExecutionResult::successful);
    }

    private Fingerprint fingerprint() {
        return Fingerprints.of(subject.type(), around.system());
    }

    private void compareFingerprint() {
        knobs.text(Knob.FINGERPRINT)
                .flatMap(given -> fingerprint().differenceFrom(given))
                .ifPresent(difference -> around.console().err().println("detsim: " + difference));
    }
}

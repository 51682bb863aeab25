package dev.detsim.runner.session;

import dev.detsim.RunResult;
import dev.detsim.core.plan.Printing;
import dev.detsim.core.run.Worlds;
import dev.detsim.runner.jvm.ForkedClocks;
import dev.detsim.runner.jvm.SeedProcesses;
import dev.detsim.runner.option.Mode;
import dev.detsim.runner.option.Settings.NodeOutput;
import dev.detsim.runner.report.HashFile;
import dev.detsim.runner.report.Progress;
import dev.detsim.runner.report.Summary;
import dev.detsim.runner.report.WriteNotice;
import dev.detsim.runner.shard.MergedUnits;
import dev.detsim.runner.sweep.FailureLog;
import dev.detsim.runner.sweep.Listener;
import dev.detsim.runner.sweep.SeedRunner;
import dev.detsim.runner.sweep.Sweep;
import dev.detsim.runner.sweep.SweepResult;
import dev.detsim.runner.sweep.Tally;
import dev.detsim.runner.trial.DebuggedRun;
import dev.detsim.runner.trial.PlannedRun;
import dev.detsim.runner.trial.RunFiles;
import dev.detsim.runner.trial.Trial;
import java.util.function.Predicate;

/** Runs the seeds of a trial, in this JVM or in others, and shows progress. It does not judge their results. */
final class SeedLoop {
    private final Trial trial;
    private final RunFiles files;
    private final Predicate<Tally> enough;
    private final Progress progress;
    private final Baseline baseline;

    /** Creates a loop that stops early once the results so far are {@code enough}. */
    SeedLoop(Trial trial, RunFiles files, Resources resources, Predicate<Tally> enough) {
        this.baseline =
                trial.settings().mode() instanceof Mode.PlanReplay ? Baseline.EMPTY : resources.summary().baseline();
        this.trial = trial;
        this.files = files;
        this.enough = enough;
        this.progress = progress(trial, trial.subject().spoken(), trial.plan().seeds().count());
        progress.endBy(resources.time()::remaining);
    }

    /** Returns a listener that prints progress lines for a number of seeds. */
    static Progress progress(Trial trial, String label, int seeds) {
        return new Progress(label, seeds, trial.settings().output().progress(), trial.around().clocks()::nanos,
                trial.around().console().err());
    }

    /** Returns the listener at the end of every chain, which prints progress and writes the trace hashes. */
    Listener lastListener() {
        return trial.settings().files().hashes()
                .<Listener>map(file -> new HashFile(file.toString(), trial.subject().qualified(), progress))
                .orElse(progress);
    }

    /** Runs the seeds. If they need forked JVMs, it takes them from {@code jvms}. */
    SweepResult run(SeedProcesses jvms, FailureLog log) {
        var plan = trial.plan();
        var clocks = trial.around().clocks();
        var stop = trial.settings().execution().stopAt();
        if (stop.isPresent()) {
            return run(DebuggedRun.of(trial, stop.get()), new Sweep(plan, clocks, log), log);
        }
        var forks = trial.forks(jvms);
        if (forks.isEmpty()) {
            return run(trial.around().runner(), new Sweep(plan, clocks, log), log);
        }
        try (var forked = forks.get()) {
            return run(forked, new Sweep(plan, new ForkedClocks(clocks, forked), log), log);
        }
    }

    /** Takes the results of the seeds from the shards instead of running them, unless a debugger is to stop the run. */
    SweepResult read(MergedUnits shards, SeedProcesses jvms, FailureLog log) {
        return trial.settings().execution().stopAt().isPresent() ? run(jvms, log)
                : run(shards, new Sweep(trial.plan().inOrder(), shards, log), log);
    }

    private SweepResult run(SeedRunner runner, Sweep sweep, FailureLog log) {
        var planned = PlannedRun.of(trial, runner);
        try (var _ = LastWords.of(() -> trial.print(progress.line() + "; the JVM was shut down"))) {
            var result =
                    sweep.run(
                            (options, body) -> baseline
                                    .applyTo(trial.subject(),
                                            trial.isSingleSeed() ? printed(planned.run(files.of(options), body))
                                                    : planned.run(options.shown(printing()), body)),
                            trial.body(), enough);
            log.flush();
            return result;
        }
    }

    /** Most seeds pass, and their output would hide that of the others. */
    private Printing printing() {
        if (trial.settings().output().nodes() != NodeOutput.OF_FAILURES || Worlds.isDebugged()) {
            return Printing.AT_ONCE;
        }
        var shown = trial.isFlakySearch() ? Printing.NOTHING : Printing.OF_FAILURES;
        return files.output().map(shown::to).orElse(shown);
    }

    private RunResult printed(RunResult result) {
        var out = trial.around().console().out();
        out.println(Summary.ofSeed(result));
        if (result.passed() && !files.watch().told().isEmpty()) {
            out.println(WriteNotice.of(result));
        }
        return result;
    }
}

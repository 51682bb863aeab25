package dev.detsim.runner.run;

import dev.detsim.RunResult;
import dev.detsim.core.plan.Printing;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.common.RealClocks;
import dev.detsim.runner.common.SeedRunner;
import dev.detsim.runner.finding.GapNotice;
import dev.detsim.runner.jvm.ForkedClocks;
import dev.detsim.runner.jvm.Forks;
import dev.detsim.runner.jvm.SeedProcesses;
import dev.detsim.runner.option.Settings;
import dev.detsim.runner.plan.Trial;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The place where the runs of a trial happen: this JVM, forked JVMs, or a JVM with a debugger. */
public final class RunTarget implements AutoCloseable {
    private final Trial trial;
    private final Optional<Forks> forks;
    private final CollectorLoops loops = new CollectorLoops(this::runOnce);

    /** Creates a target with at most so many forked JVMs. Each starts with its first run. */
    public RunTarget(Trial trial, SeedProcesses jvms, int most) {
        this.trial = trial;
        this.forks = trial.forks(jvms, most);
    }

    /** Runs the trial's body. */
    public RunResult run(RunOptions options) {
        return trial.subject().isOrdinary() && !Worlds.isDebugged() ? loops.run(options) : runOnce(options);
    }

    private RunResult runOnce(RunOptions options) {
        return forks.isPresent() ? forks.get().run(options, trial.body()) : trial.runHere(options);
    }

    /** Returns clocks whose CPU time includes the forked JVMs. */
    public RealClocks clocks() {
        return forks.<RealClocks>map(forked -> new ForkedClocks(trial.around().clocks(), forked))
                .orElse(trial.around().clocks());
    }

    /** Returns a runner that also prints, writes files and waits for a debugger, as the options ask. */
    public SeedRunner visible() {
        var files = RunFiles.of(trial);
        var runner = PlannedRun.of(trial, trial.settings().execution().stopAt().map(stop -> DebuggedRun.of(trial, stop))
                .orElse((options, _) -> run(options)));
        return (options, body) -> trial.isSingleSeed() ? printed(runner.run(files.of(options), body), files)
                : runner.run(options.shown(printing(files)), body);
    }

    /** Returns what a sweep would show of a run's output. */
    Printing printingOfSweep() {
        return printing(RunFiles.of(trial));
    }

    /** Returns whether nothing shows or saves the output of a sweep's passing seeds. */
    static boolean showsOnlyFailures(Trial trial) {
        return !printsAtOnce(trial) && trial.settings().files().output().isEmpty();
    }

    private static boolean printsAtOnce(Trial trial) {
        return trial.settings().output().nodes() != Settings.NodeOutput.OF_FAILURES || Worlds.isDebugged();
    }

    /** Most seeds pass, and their output would hide that of the others. */
    private Printing printing(RunFiles files) {
        if (printsAtOnce(trial)) {
            return Printing.AT_ONCE;
        }
        var shown = trial.isFlakySearch() ? Printing.NOTHING : Printing.OF_FAILURES;
        return files.output().map(shown::to).orElse(shown);
    }

    private RunResult printed(RunResult result, RunFiles files) {
        var out = trial.around().console().out();
        var line = "detsim: seed %d %s: %s, %s of virtual time, trace hash %s".formatted(result.seed(),
                result.passed() ? "passed" : "failed", Figures.count(result.steps(), "step"),
                Figures.seconds(result.nanos()), Figures.hash(result.hash()));
        out.println(Stream.concat(Stream.of(line), GapNotice.lines().stream()).collect(Collectors.joining("\n")));
        if (result.passed() && !files.watch().told().isEmpty()) {
            out.println(WriteNotice.of(result));
        }
        return result;
    }

    @Override
    public void close() {
        forks.ifPresent(Forks::close);
    }
}

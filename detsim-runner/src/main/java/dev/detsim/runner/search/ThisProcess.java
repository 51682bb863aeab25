package dev.detsim.runner.search;

import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.jvm.SeedProcess;
import dev.detsim.runner.plan.Trial;

/** This JVM in the place of a forked one, for the runs of a trial's own subject. */
record ThisProcess(Trial trial) implements SeedProcess {
    @Override
    public RunResult run(Subject subject, RunOptions options) {
        return trial.runHere(options);
    }

    @Override
    public long cpuNanos() {
        return trial.around().clocks().cpuNanos();
    }

    @Override
    public void close() {
        // This JVM goes on.
    }
}

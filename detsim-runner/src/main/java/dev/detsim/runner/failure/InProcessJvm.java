package dev.detsim.runner.failure;

import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.runner.jvm.SeedProcess;
import dev.detsim.runner.sweep.Subject;
import dev.detsim.runner.trial.Trial;

/** This JVM in the role of a forked one. It runs only the body of one trial. */
final class InProcessJvm implements SeedProcess {
    private final Trial trial;
    private final long cpuAtStart;

    InProcessJvm(Trial trial) {
        this.trial = trial;
        this.cpuAtStart = trial.around().clocks().cpuNanos();
    }

    @Override
    public RunResult run(Subject subject, RunOptions options) {
        return trial.runHere(options);
    }

    @Override
    public long cpuNanos() {
        return trial.around().clocks().cpuNanos() - cpuAtStart;
    }

    @Override
    public void close() {
        // This JVM goes on.
    }
}

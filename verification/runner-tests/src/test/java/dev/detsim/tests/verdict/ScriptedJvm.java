package dev.detsim.tests.verdict;

import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.jvm.ProcessDied;
import dev.detsim.runner.jvm.SeedProcess;

/** A JVM whose runs are decided by a test. Closing it does nothing. */
record ScriptedJvm(Script script) implements SeedProcess {
    @FunctionalInterface
    interface Script {
        RunResult run(Subject subject, RunOptions options) throws ProcessDied;
    }

    @Override
    public RunResult run(Subject subject, RunOptions options) throws ProcessDied {
        return script.run(subject, options);
    }

    @Override
    public long cpuNanos() {
        return 0;
    }

    @Override
    public void close() {
        // The test owns any real JVM behind the script.
    }
}

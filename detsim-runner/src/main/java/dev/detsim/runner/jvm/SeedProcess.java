package dev.detsim.runner.jvm;

import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.runner.common.Subject;

/** A JVM that runs seeds, several at once if it is asked to. */
public interface SeedProcess extends AutoCloseable {
    /**
     * Runs a seed and waits for its end. May be called by several threads.
     *
     * @throws ProcessDied if the JVM ended before the run
     */
    RunResult run(Subject subject, RunOptions options) throws ProcessDied;

    /** Processor time that it has used, in nanoseconds, as far as that is known. */
    long cpuNanos();

    /** Ends it, whatever it does. */
    @Override
    void close();
}

package dev.detsim.runner.common;

import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.core.plan.RunOptions;

/** Runs one world to its end. Called by several threads at once. */
@FunctionalInterface
public interface SeedRunner {
    /** Runs the body in a world of its own and says how it ended; throws only if no world can be run at all. */
    RunResult run(RunOptions options, SimBody body);
}

package dev.detsim.benchmarks;

import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.time.Duration;

/** Runs a body in a world of its own. */
public final class InWorld {
    /** What is measured may compute for long without a scheduling point. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    /** A batch of round trips among a few nodes takes more virtual time than the default allows. */
    private static final Duration TIME_LIMIT = Duration.ofDays(1);

    private InWorld() {
    }

    /** Runs it under a seed; a run that fails is no measurement. */
    public static RunResult run(long seed, SimBody body) {
        RunResult result = Worlds.run(RunOptions.of(seed).watched(PATIENCE).limited(TIME_LIMIT), body);
        result.failure().ifPresent(e -> {
            throw new IllegalStateException("the body of seed [" + seed + "] failed", e);
        });
        return result;
    }
}

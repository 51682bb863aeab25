package dev.detsim.runner.explain;

import dev.detsim.RunResult;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The minimal run, or else the seed's own run, with its reads and writes and the events around its faults.
 *
 * @param page the trace viewer with all of its events
 */
public record DetailedRun(RunResult run, Optional<Path> page, Optional<Twins> twins) {
    /**
     * A failing run and the nearest passing run.
     *
     * @param passing the passing run, with its reads and writes
     */
    public record Twins(String failingPlan, String passingPlan, RunResult passing) {
    }
}

package dev.detsim.runner.report;

import dev.detsim.RunResult;
import dev.detsim.runner.summary.Diagnosis;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * What detsim found out about a failure after it had replayed the seed, apart from the minimal trigger.
 *
 * @param shrinking whether the failure was shrunk
 * @param runs      the detailed runs by test, as in {@link Failure.Again#reductions}
 * @param diagnoses the class of each failure, by test
 */
public record Analysis(Shrinking shrinking, Map<String, DetailedRun> runs, Map<String, Diagnosis> diagnoses) {
    /** The analysis of a seed that was not replayed in a fresh JVM, or that diverged there. */
    public static final Analysis NONE = new Analysis(Shrinking.NOT_REPLAYED, Map.of());

    /** Creates an analysis without diagnoses. */
    public Analysis(Shrinking shrinking, Map<String, DetailedRun> runs) {
        this(shrinking, runs, Map.of());
    }

    /** Whether shrinking was attempted, and if not, why. */
    public enum Shrinking {
        /** It was attempted. */
        ATTEMPTED,
        /** The CPU time for failing seeds ran out before shrinking had a result. */
        OUT_OF_TIME,
        /** The same for the real time of {@code detsim.budget}. */
        OUT_OF_BUDGET,
        /** Only one seed was to be run. */
        SINGLE_SEED,
        /** The run hangs, or ends its JVM. */
        UNSAFE,
        /** Shrinking threw an exception. */
        FAILED,
        /** No fresh JVM reproduced the run. */
        NOT_REPLAYED
    }

    /**
     * The minimal run, or else the seed's own run, with its reads and writes and the events around its faults.
     *
     * @param page the trace viewer with all of its events
     */
    public record DetailedRun(RunResult run, Optional<Path> page, Optional<Twins> twins) {
    }

    /**
     * A failing run and the nearest passing run.
     *
     * @param passing the passing run, with its reads and writes
     */
    public record Twins(String failingPlan, String passingPlan, RunResult passing) {
    }

    /** Returns the analysis for one test of the subject. */
    Analysis of(String test) {
        return new Analysis(shrinking, Optional.ofNullable(runs.get(test))
                .map(own -> Map.of(Failure.Again.WHOLE, new DetailedRun(own.run.of(test), own.page, own.twins)))
                .orElse(Map.of()),
                Optional.ofNullable(diagnoses.get(test)).map(own -> Map.of(Failure.Again.WHOLE, own)).orElse(Map.of()));
    }

    /** Returns the detailed run of the failure that is reported. */
    Optional<DetailedRun> run() {
        return Optional.ofNullable(runs.get(Failure.Again.WHOLE));
    }
}

package dev.detsim.runner.failure;

import dev.detsim.runner.report.Failure.Again;
import dev.detsim.runner.shrink.RacingPair;
import java.util.Optional;
import java.util.function.Function;

/**
 * Stage 3: a failure with everything that further runs have shown.
 *
 * @param evidence the replay, and for each test the minimal trigger and the run with reads and writes, if there are any
 * @param races    gives the racing accesses of a test, if they were found
 */
record ShrunkFailure(FoundFailure found, Again evidence, Function<String, Optional<RacingPair>> races) {
    /** Creates a failure without known races. */
    ShrunkFailure(FoundFailure found, Again evidence) {
        this(found, evidence, _ -> Optional.empty());
    }
}

package dev.detsim.runner.failure;

import dev.detsim.runner.report.Failure.Again;

/**
 * Stage 3: a failure with everything that further runs have shown.
 *
 * @param evidence the replay, and for each test the minimal trigger and the run with reads and writes, if there are any
 */
record ShrunkFailure(FoundFailure found, Again evidence) {
}

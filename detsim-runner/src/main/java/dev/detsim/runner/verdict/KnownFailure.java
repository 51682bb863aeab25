package dev.detsim.runner.verdict;

/**
 * A failure that the baseline has excused.
 *
 * @param entry   the line of the baseline
 * @param test    the ID of the test
 * @param failure the identifier of the failure
 * @param isBroad whether the entry has no identifier, or one without the cause in the servers, so that it can match several failures
 */
public record KnownFailure(String entry, String test, String failure, boolean isBroad) {
}

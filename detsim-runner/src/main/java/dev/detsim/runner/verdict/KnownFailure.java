package dev.detsim.runner.verdict;

import java.util.List;

/**
 * What one entry of the baseline has excused in a run.
 *
 * @param entry        the line of the baseline
 * @param test         the ID of the test
 * @param failures     the identifiers of the excused parts of the failure
 * @param isBroad      whether the entry has no identifier, or that of an earlier release, so that it can match several failures
 * @param replacements the precise entries for those parts, if the identifier is that of an earlier release
 * @param messages     the messages of those parts, unless the entry shows them
 */
public record KnownFailure(String entry, String test, List<String> failures, boolean isBroad, List<String> replacements,
        List<String> messages) {
    KnownFailure withoutMessages() {
        return new KnownFailure(entry, test, failures, isBroad, replacements, List.of());
    }
}

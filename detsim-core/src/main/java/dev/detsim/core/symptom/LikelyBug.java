package dev.detsim.core.symptom;

import java.util.List;
import java.util.Optional;

/**
 * A symptom that looks like a bug, even if the test passes.
 *
 * @param form        a text that is equal for all occurrences, in any run
 * @param description a sentence that says what is wrong, without the exception; further lines have details
 * @param names       the names by which {@link SymptomRules} can ignore it, the most specific first
 */
public record LikelyBug(String form, String description, Optional<ExceptionSummary> thrown, Symptom.Origin origin,
        List<String> names) {
    /** Returns the description, with the exception at the end of its first line. */
    public String text() {
        int end = (description + "\n").indexOf('\n');
        return description.substring(0, end) + thrown.map(own -> ": " + own.text()).orElse("")
                + description.substring(end);
    }
}

package dev.detsim.runner.finding;

import java.util.List;

/**
 * What one entry of the baseline has excused in a run.
 *
 * @param test         the ID of the test
 * @param replacements the precise entries for the excused parts of the failure; empty if the entry itself is precise for one of them
 * @param messages     the messages of those parts, unless the entry shows them
 */
public record KnownFailure(BaselineEntry entry, String test, List<BaselineEntry> replacements, List<String> messages) {
    /** Describes the parts of a test's failure that an entry has excused. */
    public static KnownFailure of(BaselineEntry entry, String test, List<FailurePart> parts) {
        return new KnownFailure(entry, test,
                parts.stream().anyMatch(part -> part.isExactly(entry)) ? List.of()
                        : parts.stream().map(FailurePart::entry).distinct().toList(),
                parts.stream().filter(part -> !part.isShownBy(entry)).map(FailurePart::message).distinct().toList());
    }

    /** Returns a copy that does not depend on the values in the run. */
    public KnownFailure withoutMessages() {
        return new KnownFailure(entry, test,
                replacements.stream().map(each -> new BaselineEntry(each.test(), entry.symptom(), each.id())).toList(),
                List.of());
    }
}

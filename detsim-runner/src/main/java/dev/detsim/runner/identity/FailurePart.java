package dev.detsim.runner.identity;

import dev.detsim.runner.baseline.BaselineEntry;

/**
 * A part of a failure that needs a baseline entry of its own: an exception together with one cause in a server, or a suppressed exception.
 *
 * @param entry        the entry that excuses exactly this part
 * @param broadId      the identifier of the exception alone. Entries of earlier releases have that one, and excuse every cause
 * @param isSuppressed whether it is a suppressed exception
 */
public record FailurePart(BaselineEntry entry, String broadId, boolean isSuppressed) {
    /** Returns the identifier of its entry. */
    public String id() {
        return entry.id().orElseThrow();
    }
}

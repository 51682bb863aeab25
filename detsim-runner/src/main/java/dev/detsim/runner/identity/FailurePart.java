package dev.detsim.runner.identity;

import dev.detsim.runner.baseline.BaselineEntry;
import java.util.List;

/**
 * A part of a failure that needs a baseline entry of its own: an exception, a soft assertion or an anomaly, together with one cause in a server;
 * or a suppressed exception.
 *
 * @param entry        the entry that excuses exactly this part
 * @param olderIds     the identifiers that earlier releases have printed for it. They still excuse it, but can excuse other failures too
 * @param isSuppressed whether it is a suppressed exception
 * @param message      its messages with their values, in one line; empty if they only describe the run
 */
public record FailurePart(BaselineEntry entry, List<String> olderIds, boolean isSuppressed, String message) {
    /** Returns the identifier of its entry. */
    public String id() {
        return entry.id().orElseThrow();
    }

    /** Returns whether the symptom of an entry has all of its message. The entry's own remarks follow that in parentheses. */
    public boolean isShownBy(BaselineEntry other) {
        String stated = other.symptom().message();
        return message.isEmpty() || stated.equals(message) || stated.startsWith(message + " (server: ");
    }
}

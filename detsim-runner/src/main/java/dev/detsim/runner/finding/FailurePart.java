package dev.detsim.runner.finding;

import dev.detsim.RunResult;
import java.util.List;
import java.util.Optional;

/**
 * A part of a failure that needs a baseline entry of its own: an exception, a soft assertion or an anomaly, together with one cause in a server;
 * or a suppressed exception.
 *
 * @param entry        the entry that excuses exactly this part
 * @param broaderIds   other identifiers that excuse it: those of earlier releases, and those of a worse bug at its place
 * @param isSuppressed whether it is a suppressed exception
 * @param message      its messages with their values, in one line; empty if they only describe the run
 */
public record FailurePart(BaselineEntry entry, List<String> broaderIds, boolean isSuppressed, String message) {
    /** Returns the identifier of its entry. */
    public EntryId id() {
        return entry.id().orElseThrow();
    }

    /** Returns whether the symptom of an entry has all of its message. The entry's own remarks follow that in parentheses. */
    public boolean isShownBy(BaselineEntry other) {
        String stated = other.symptom().message();
        return message.isEmpty() || stated.equals(message) || stated.startsWith(message + " (server: ")
                || stated.startsWith(message + " (after: ");
    }

    /** Returns a copy whose entry has another identifier. */
    public FailurePart as(EntryId id) {
        return new FailurePart(new BaselineEntry(entry.test(), entry.symptom(), Optional.of(id)), broaderIds,
                isSuppressed, message);
    }

    /** Returns a copy whose entry excuses it only after the faults of a case. */
    public FailurePart after(Triggers triggers, RunResult run) {
        return new FailurePart(new BaselineEntry(entry.test(),
                FailureParts.withRemark(entry.symptom(), "after", String.join(", ", triggers.placed())),
                Optional.of(id().after(triggers, FailureIdentity.loggedErrors(run)))), broaderIds, isSuppressed,
                message);
    }

    /** Returns whether an entry that excuses it was written for no worse or other failure. */
    public boolean isExactly(BaselineEntry other) {
        return other.id()
                .filter(id -> id.failure().equals(id().failure()) && id.needs().isEmpty() == id().needs().isEmpty()
                        && !id.isOfAnyDisturbance())
                .isPresent();
    }
}

package dev.detsim.postgres.events;

/** An event for the failure report, as {@link dev.detsim.Integration#emit} takes it. */
public record Event(String type, String text, boolean isHighlighted) {
    Event(String type, String text) {
        this(type, text, false);
    }
}

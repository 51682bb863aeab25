package dev.detsim.servers.common;

import dev.detsim.core.access.WorldAccess;

/** An event for the failure report, as {@link WorldAccess#emit} takes it. */
public record Event(String type, String text, boolean isHighlighted) {
    /** Creates an event that is not highlighted. */
    public Event(String type, String text) {
        this(type, text, false);
    }

    /** Adds the event to a run, as one of the calling thread. */
    public void addTo(WorldAccess world) {
        if (isHighlighted) {
            world.highlight(type, text);
        } else {
            world.emit(type, text);
        }
    }
}

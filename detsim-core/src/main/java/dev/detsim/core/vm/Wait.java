package dev.detsim.core.vm;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The wait of a thread, as people read it.
 *
 * @param thread who waits
 * @param whom   the thread that must do something first, if that is known
 * @param what   what it waits for; empty if only the place says that
 * @param place  the line of the user's own code, and what was called there; empty if there is none on its stack
 * @param isIdle whether nothing is wrong with that: a server waits like that for its next client, and a pool for work
 */
public record Wait(SimThread thread, Optional<SimThread> whom, String what, String place, boolean isIdle) {
    /** What a polling thread waits for. */
    static final String POLLED = "a condition that it polls";

    /** A wait for another thread. */
    static Wait of(SimThread thread, @Nullable SimThread whom, String what, String place) {
        return new Wait(thread, Optional.ofNullable(whom), what, place, false);
    }

    /** Returns whether the thread sleeps in a loop that has done nothing else for a long time. */
    public boolean isPolling() {
        return what.equals(POLLED);
    }

    /** What it waits for and where, in one line. */
    public String words() {
        return what.isEmpty() ? place : place.isEmpty() ? "for " + what : "for " + what + ", " + place;
    }
}

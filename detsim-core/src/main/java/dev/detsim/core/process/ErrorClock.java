package dev.detsim.core.process;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Measures how long a process has had to react to an injected error. The clock stands still during a stall: while a pause, a delay, or a stall
 * of a call or of the disk holds any of its threads, because that thread may be the one that stops the process. All times are virtual
 * nanoseconds.
 */
public final class ErrorClock {
    private final List<Runnable> awaitingResume = new ArrayList<>(0);
    private OptionalLong failedAt = OptionalLong.empty();
    private int stalls;
    private long stalledSince;
    private long stalledNanos;

    /** Returns the virtual time without the stalls. */
    public long at(long now) {
        return (stalls > 0 ? stalledSince : now) - stalledNanos;
    }

    /** Notes that a stall begins. */
    public void stall(long now) {
        if (stalls++ == 0) {
            stalledSince = now;
        }
    }

    /** Notes that a stall ends. */
    public void resume(long now) {
        if (--stalls == 0) {
            stalledNanos += now - stalledSince;
            while (!awaitingResume.isEmpty()) {
                awaitingResume.removeFirst().run();
            }
        }
    }

    /** Runs an action that does not block as soon as this clock is running, which may be now. */
    public void whenRunning(Runnable action) {
        if (stalls == 0) {
            action.run();
        } else {
            awaitingResume.add(action);
        }
    }

    /** Notes that a call has got an injected error after which a correct process may stop. */
    public void failedCall(long now) {
        failedAt = OptionalLong.of(at(now));
    }

    /** Returns whether the latest {@link #failedCall} was at most so long ago. */
    public boolean hasFailedCallWithin(long nanos, long now) {
        return failedAt.isPresent() && at(now) - failedAt.getAsLong() <= nanos;
    }
}

package dev.detsim.core.time;

import org.jspecify.annotations.Nullable;

/** The latest timed wait of a thread, from which a world learns the program's timeouts. Times are in virtual nanoseconds. */
public final class TimedWait {
    /** Whether the thread's timeouts are not the program's. */
    public boolean isIgnored;
    /** The timeout. */
    public long length;
    /** When the wait times out. */
    public long deadline;
    /** Null unless the wait has begun, and has yet to be counted. */
    public @Nullable TimerEntry timer;
    /** Whether the length and the deadline are those of a wait that has yet to begin. */
    public boolean isAnnounced;

    /** Creates the record of a thread that has not waited yet. */
    public TimedWait(long deadline) {
        this.deadline = deadline;
    }
}

package java.lang;

import dev.detsim.hooks.Nullable;

/** A call from checked code. The race detector attributes the accesses of the JDK and of libraries to the innermost such call. */
final class DetsimRaceCall {
    /** The number of accesses that every call records. They cover the fields of its receiver. */
    private static final int FREE_ACCESSES = 32;
    /** The number of further accesses that all calls of one thread from one line record. */
    private static final int QUOTA = 20_000;
    private static final int BUCKETS = 32;

    final String place;
    /** The class of the receiver; null for a static method or a constructor. */
    final @Nullable Class<?> receiver;
    /** Whether it calls a constructor, or is made by one. */
    final boolean constructs;
    /** Whether it has accessed a field of an object of the receiver's class. */
    boolean usesReceiver;
    /** The class of the latest object with a field that it has accessed, or null. An array usually comes from that field. */
    @Nullable
    Class<?> owner;
    /** The object whose {@code toString} it is in, or null. Writes to that object only fill caches. */
    @Nullable
    Object described;
    /** The number of references that it has stored for other threads to use without synchronization. */
    int publications;
    /** Whether it records no more accesses. */
    boolean isSpent;
    /** The line with which it has been reported last, or null. */
    @Nullable
    String reportedWith;
    private int accesses;
    private @Nullable Quota quota;
    private @Nullable DetsimRaceAccess read;
    private @Nullable DetsimRaceAccess write;

    /** The used quota of one thread and line, in a hash table with chaining. */
    static final class Quota {
        private final String place;
        private final @Nullable Quota next;
        private int used;

        private Quota(String place, @Nullable Quota next) {
            this.place = place;
            this.next = next;
        }
    }

    DetsimRaceCall(String place, @Nullable Class<?> receiver, boolean constructs) {
        this.place = place;
        this.receiver = receiver;
        this.constructs = constructs;
    }

    /** Counts an access. */
    void count(DetsimContinuation thread) {
        if (++accesses > FREE_ACCESSES) {
            quota = quota == null ? quotaOf(thread) : quota;
            isSpent = quota.used == QUOTA;
            quota.used += isSpent ? 0 : 1;
        }
    }

    private Quota quotaOf(DetsimContinuation thread) {
        if (thread.quotas == null) {
            thread.quotas = new Quota[BUCKETS];
        }
        int bucket = place.hashCode() & BUCKETS - 1;
        Quota found = thread.quotas[bucket];
        while (found != null && !found.place.equals(place)) {
            found = found.next;
        }
        if (found == null) {
            found = new Quota(place, thread.quotas[bucket]);
            thread.quotas[bucket] = found;
        }
        return found;
    }

    /** Returns the record of an access that it makes now. */
    DetsimRaceAccess access(DetsimRaceClock by, boolean writes) {
        DetsimRaceAccess access = writes ? write : read;
        if (access == null || !access.isCurrent(by) || access.publications != publications) {
            by.thread.world.races.records(by);
            access = new DetsimRaceAccess(by, place, writes, null, this);
            write = writes ? access : write;
            read = writes ? read : access;
        }
        return access;
    }
}

package dev.detsim.check;

/** An isolation level, as Adya defines it. Databases use some names differently: PostgreSQL's REPEATABLE READ is snapshot isolation. */
public enum Isolation {
    /** Forbids G0, a cycle of writes. */
    READ_UNCOMMITTED,
    /** Also forbids G1a (aborted read), G1b (intermediate read) and G1c (a cycle of writes and reads). */
    READ_COMMITTED,
    /** Also forbids G-single and G-nonadjacent, which are cycles without two anti-dependencies in a row. */
    SNAPSHOT_ISOLATION,
    /** Snapshot isolation in which a transaction sees every transaction that ended before it started. */
    STRONG_SNAPSHOT_ISOLATION,
    /** Forbids every cycle, including G2-item. For reads by key, Adya's repeatable read is the same. */
    SERIALIZABLE,
    /** Serializability in an order that agrees with real time. */
    STRICT_SERIALIZABLE;

    boolean allowsDirtyReads() {
        return this == READ_UNCOMMITTED;
    }

    boolean hasSnapshots() {
        return this != READ_UNCOMMITTED && this != READ_COMMITTED;
    }

    boolean isSerializable() {
        return this == SERIALIZABLE || this == STRICT_SERIALIZABLE;
    }

    boolean respectsRealTime() {
        return this == STRONG_SNAPSHOT_ISOLATION || this == STRICT_SERIALIZABLE;
    }
}

package dev.detsim.tests.generated.model;

/** The integer variables of the interpreter. A program has one synchronizer, so all kinds of synchronizer share these. */
enum Slot {
    X, Y, ATOMIC, ITEMS,
    /** The thread that owns the synchronizer, or 0. */
    OWNER,
    /** Its hold count, permits, readers or phase. */
    COUNT,
    /** The threads that wait to acquire it, and those that wait for a signal. */
    ENTRANTS, WAITERS,

    // Each thread has its own copy of the following variables.
    PC, RESULT, SAVED, STARTED, ENDED, INTERRUPTED, PERMIT,
    /** Whether the thread is in a call in which its state can be {@code WAITING} or {@code TIMED_WAITING}. */
    WAITING
}

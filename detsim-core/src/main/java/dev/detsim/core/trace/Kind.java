package dev.detsim.core.trace;

/** The kinds of steps, scheduling points and folded values. Their order is part of the hash of a run: append only. */
public enum Kind {
    /** A thread was chosen to run. */
    STEP,
    /** A thread was started. */
    START,
    /** {@code Thread.yield} or {@code onSpinWait}. */
    YIELD,
    /** {@code LockSupport.unpark}. */
    UNPARK,
    /** {@code Object.notify} or {@code notifyAll}. */
    NOTIFY,
    /** A lock was released. */
    UNLOCK,
    /** The network was asked for something, or moved bytes. */
    NETWORK,
    /** A disk was asked for something, or moved bytes. */
    DISK,
    /** A node printed something. */
    OUTPUT,
    /** The code under test drew a random number. */
    DRAW,
    /** A fault struck or ended. */
    FAULT,
    /** A process started, ended, was paused or resumed. */
    PROCESS,
    /** A simulated thread ended. */
    END,
    /** Others could run before an access that they can see. */
    ACCESS,
    /** A thread was held up. */
    HOLD_UP,
    /** A packet set out. Only a file of events has these, since there are so many. */
    PACKET,
    /** A wait ended for no reason. */
    WAKE_UP,
    /** A field was written that is watched. */
    WRITE,
    /** The network did not answer in time: a call ended without what it had waited for. */
    TIMEOUT,
    /** A module that drives real software has reported an event. */
    INTEGRATION,
    /** A link of a causal chain, such as a wakeup. Only the history of a traced run has these. */
    LINK,
    /** A client of a workload has invoked an operation, or learned its outcome. */
    CLIENT,
    /** The first occurrence of a symptom. Only a file of events has these. */
    SYMPTOM
}

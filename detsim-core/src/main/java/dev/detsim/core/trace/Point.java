package dev.detsim.core.trace;

/** What a thread is about to do when others may run first. The order is fixed, because the sites in saved plans depend on it. */
public enum Point {
    /** To go on after it has waited, or to begin. */
    GO_ON(Kind.STEP),
    /** To start a thread. */
    START(Kind.START),
    /** To turn once more in a loop that waits: {@code Thread.yield}, {@code onSpinWait}. */
    YIELD(Kind.YIELD),
    /** To go on after {@code LockSupport.unpark}. */
    UNPARK(Kind.UNPARK),
    /** To go on after {@code Object.notify} or {@code notifyAll}. */
    NOTIFY(Kind.NOTIFY),
    /** To go on after the release of a lock. */
    UNLOCK(Kind.UNLOCK),
    /** To use the network. */
    NETWORK(Kind.NETWORK),
    /** To use a disk. */
    DISK(Kind.DISK),
    /** To access memory that others can see, or to enter a monitor. */
    ACCESS(Kind.ACCESS);

    /** What the trace calls it. */
    public final Kind kind;

    Point(Kind kind) {
        this.kind = kind;
    }

    /** Whether it is more than a turn of a loop that waits, which looks at memory, perhaps under a lock. */
    public boolean isProgress() {
        return this != YIELD && this != UNLOCK && this != ACCESS;
    }
}

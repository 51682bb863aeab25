package dev.detsim.tests.generated.model;

/** Nondeterminism other than the order in which threads execute their operations. */
public enum Freedom {
    /** The rule needs none. */
    NONE,
    /** A timeout expires although another thread can run, or also has a timeout. */
    TIMEOUT,
    /** A wait returns without a cause. */
    SPURIOUS_WAKEUP,
    /** Any of several threads is notified, or gets a monitor. */
    MONITOR_ORDER,
    /** A thread keeps running although it spins or yields. */
    SPIN,
    /** A thread is preempted just before it leaves a monitor. That saves a later preemption if the next thread blocks on the monitor. */
    MONITOR_EXIT,
    /** The result depends on the JDK's implementation. It is allowed, but may be unreachable. */
    UNSPECIFIED
}

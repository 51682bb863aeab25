package dev.detsim;

/**
 * How often detsim injects delays. An injected delay stops a thread in the middle of its work while other threads keep running, as the
 * operating system, the garbage collector or a page fault does on a real machine. Delays expose race conditions and timeouts that are too
 * short. Turn them off in a test that measures time.
 */
public enum Delays {
    /** No injected delays and no spurious wakeups. */
    NONE,
    /**
     * Chosen from the seed: some seeds have no delays, and the others have a few or many. They do not make a timeout expire that is at least
     * 500 ms and ten times the real duration. This is the default.
     */
    RANDOM,
    /** Every seed has delays. Some of them stop a whole process, for up to 4 seconds. */
    ALWAYS
}

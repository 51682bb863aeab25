package dev.detsim.core.trace;

/** A way in which a seed can influence a program. A run without any of them is the same under every seed that has its locale. */
public enum SeedInput {
    /** The program has started a thread, so the order of threads can differ. */
    THREADS,
    /** It has read a clock or the time of a new file, or a test framework has set a timer. */
    CLOCK,
    /** It has used a random number, or the number of its seed. */
    RANDOM,
    /** It has used an identity hash code, or the order of {@code Set.of} or {@code Map.of}. */
    HASH_ORDER,
    /** It has asked for the number of processors, or for a management bean. */
    MACHINE,
    /** It has used the network, a helper program or an escape, or has listed a directory. */
    IO
}

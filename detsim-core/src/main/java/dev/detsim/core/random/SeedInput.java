package dev.detsim.core.random;

/** A way in which a seed can influence a program. A run without any of them is the same under every seed that has its locale. */
public enum SeedInput {
    /** The program has started a thread, so the order of threads can differ. */
    THREADS,
    /** It has read a clock or the time of a new file, or a test framework has set a timer. */
    CLOCK,
    /** It has used a random number, or the number of its seed. */
    RANDOM,
    /** It has used an identity hash code, or a set or map whose order differs between JVMs. */
    HASH_ORDER,
    /** It has seen a property of its machine, such as the number of processors or a management bean. */
    MACHINE,
    /** It has used the network, a helper program or an escape, or a choice of its disk such as the order of a directory. */
    IO
}

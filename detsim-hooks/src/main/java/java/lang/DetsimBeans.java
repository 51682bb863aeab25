package java.lang;

/**
 * The answers of a world to the management beans, about the calling process. All threads are platform threads, as in
 * the beans of the JDK.
 */
public interface DetsimBeans {
    /** How many threads it has started. */
    long started();

    /** The largest number of live threads since its start, or since the last {@link #resetPeak}. */
    int peak();

    /** Begins a new peak with the threads that live now. */
    void resetPeak();

    /** Returns the number of its open file descriptors. */
    int descriptors();

    /** What these threads are doing; null for one that has ended. */
    DetsimThreadStatus[] statuses(Thread[] threads);

    /** The threads that wait for each other's locks for ever; only monitors count unless {@code synchronizers} is true. */
    Thread[] deadlocked(boolean synchronizers);

    /** An array of {@code MemoryManagerMXBean}: collectors that have nothing to collect. */
    Object memoryManagers();

    /** An array of {@code MemoryPoolMXBean}. */
    Object memoryPools();

    /** A {@code MemoryUsage}, the same at any time. */
    Object memoryUsage(boolean heap);

    /** The {@code VMOption} that the process sees instead of one of the real JVM. */
    Object vmOption(Object real);
}

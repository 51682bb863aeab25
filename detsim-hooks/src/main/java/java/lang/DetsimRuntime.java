package java.lang;

import dev.detsim.hooks.Nullable;
import java.io.IOException;
import java.util.concurrent.ForkJoinPool;

/** The JVM as the calling process sees it. Methods are called on the world's carrier. */
public abstract class DetsimRuntime {
    protected DetsimRuntime() {
    }

    /** Returns the number of processors, for the JDK's own use. */
    public abstract int processors();

    /** Implements {@code Runtime.availableProcessors}. */
    public abstract int availableProcessors();

    /** Returns the process's live platform threads. */
    public abstract Thread[] liveThreads();

    /** Returns the process's common pool. */
    public abstract ForkJoinPool commonPool();

    /** Returns whether the caller runs a class initializer that all processes share, and that later worlds therefore skip. */
    public abstract boolean isInSharedInitializer();

    /** Returns the data for the process's management beans. */
    public abstract DetsimBeans beans();

    /** Returns the copies in which the caller finds a static field of the JDK, or null if it uses the real field. */
    public abstract @Nullable DetsimStaticFields ownerOf(String field);

    /** Keeps the referent of a new reference alive, so that the garbage collector cannot choose when the reference is cleared. */
    public abstract void retain(Object reference, Object referent);

    /** Makes the reference that was last {@linkplain #retain retained} keep its referent even when its process is gone. */
    public abstract void keepLastReference();

    /** Notes a class loader that the process has created. */
    public abstract void createdLoader(ClassLoader loader);

    /** Notes that the caller is about to enter the lock with which such a loader loads a class. */
    public abstract void beforeLoading(ClassLoader loader, Object lock);

    /** Notes that such a loader is about to define a class. */
    public abstract void beforeDefining(ClassLoader loader);

    /** Returns a number that grows whenever the world runs another step or timer. */
    public abstract long progress();

    /** Notes that the world has made {@link #progress} during a {@link DetsimLoaderCall} of an object of this class. */
    public abstract void waitedWhileLoading(Class<?> loader);

    /** Implements {@code ProcessBuilder.start}. For a library that {@code expectsNone}, a program without an answer is missing. */
    public abstract Process start(ProcessBuilder builder, boolean expectsNone) throws IOException;

    /** Implements {@code Runtime.exit}, and {@code Runtime.halt}, which runs no shutdown hooks. */
    public abstract void exit(int status, boolean runsHooks);
}

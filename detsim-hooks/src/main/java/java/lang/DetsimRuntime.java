package java.lang;

import dev.detsim.hooks.Nullable;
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

    /** Keeps an object alive until the world ends, so that the garbage collector cannot choose when references to it are cleared. */
    public abstract void retain(Object referent);

    /** Implements {@code Runtime.exit}, and {@code Runtime.halt}, which runs no shutdown hooks. */
    public abstract void exit(int status, boolean runsHooks);
}

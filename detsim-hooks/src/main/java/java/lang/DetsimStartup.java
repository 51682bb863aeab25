package java.lang;

import java.util.function.Predicate;

/** What the agent leaves for the first world: what went wrong, and what is still to be done. */
public final class DetsimStartup {
    /** What went wrong while a class was rewritten, or null: no world may run then. */
    public static volatile String failure;
    /** Makes sure that no class of the JDK is left as it was. To be run once, before the first world. */
    public static volatile Runnable completion;
    /** Tells by its internal name whether the agent leaves a class alone. */
    public static volatile Predicate<String> isNeverRewritten;
    /** Tells by its internal name whether the agent may still have to rewrite a JDK class. */
    public static volatile Predicate<String> isPendingJdkClass;
    /** Sets {@link #failure} if the JVM has loaded a JDK class without enough stack to call the agent. */
    public static volatile Runnable checkForMissedClasses;
    /** The class loader to which the agent has opened the JDK, besides that of the class path. */
    public static volatile ClassLoader loader;

    /** Whether the agent gives classes the race detector's instrumentation. */
    public static volatile boolean seesRaces;

    private DetsimStartup() {
    }
}

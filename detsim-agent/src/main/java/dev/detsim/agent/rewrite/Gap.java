package dev.detsim.agent.rewrite;

/**
 * A reason why some code is simulated less closely than usual. The summary of a sweep prints the text, with the classes or methods
 * in place of {@code %s}.
 */
public enum Gap {
    /** The agent option {@code statics=off}. */
    STATICS_OFF("no scheduling points in %s, because the agent runs with statics=off: races between blocking calls"
            + " cannot be found. Remove statics=off from -javaagent, or unset DETSIM_AGENT_STATICS"),
    /** The agent option {@code points=off}. */
    POINTS_OFF("no scheduling points in %s, because the agent runs with points=off: races between blocking calls"
            + " cannot be found. Remove points=off from -javaagent, or unset DETSIM_AGENT_POINTS"),
    /** The user has named the class in {@code detsim.share}. */
    SHARED("no scheduling points in %s: races there cannot be found. To find them, remove the class or its package"
            + " from detsim.share"),
    /** The class loader has no class file for the class. */
    GENERATED("no scheduling points in %s, defined at run time without a class file: races there cannot be found."
            + " To find them, let the class loader return the class file as a resource"),
    /** A library class with mutable static state was loaded before the agent. */
    EARLY("no scheduling points in %s, loaded before the agent: races there cannot be found."
            + " Start the JVM with -javaagent:<path of detsim-agent.jar>, before any other agent"),
    /** The JVM allows neither new interfaces nor other modifiers in a class that was loaded before the agent. */
    EARLY_IN_PART("scheduling points may be missing at calls of synchronized or inherited methods of %s, loaded"
            + " before the agent. Start the JVM with -javaagent:<path of detsim-agent.jar>, before any other agent"),
    /** Points at plain memory could make the method too long for the JIT compiler. */
    LONG("no scheduling points at plain fields and arrays in %s (long method): races on them cannot be found there."
            + " Split the method, or name its class in detsim.memory"),
    /** See {@link Fallbacks.Step#COMPACT}. */
    COMPACT("%s would exceed 64 KB if rewritten in full. Scheduling points are kept, but a class that is instantiated"
            + " there is initialized only when its constructor starts. Split the method if that order matters"),
    /** See {@link Fallbacks.Step#NO_PLAIN_POINTS}. */
    NO_PLAIN_POINTS("no scheduling points at plain fields and arrays in %s, which would exceed 64 KB with them:"
            + " races on them cannot be found there. Split the method"),
    /** See {@link Fallbacks.Step#NO_POINTS}. */
    NO_POINTS("no scheduling points in %s, which would exceed 64 KB with them: races there cannot be found."
            + " Split the method"),
    /** See {@link Fallbacks.Step#MINIMAL}. */
    MINIMAL("no scheduling points in %s, which cannot grow at all: races there cannot be found, its exception handlers"
            + " run in killed processes, and seeds that reach it may not replay. Split the method"),
    /** The constant pool overflows with points. */
    TOO_MANY_CONSTANTS("no scheduling points in %s, which would exceed 65,535 constants with them: races there cannot"
            + " be found. Split the class"),
    /** See {@link RaceFallbacks.Hooks#ORDER}. Only race detection is affected. */
    NO_RACE_ACCESSES(
            "the race detector sees no accesses in %s, which would be too large for a class file with its hooks:"
                    + " data races there are not reported. Split the method or class"),
    /** See {@link RaceFallbacks.Hooks#NONE}. Only race detection is affected. */
    NO_RACE_HOOKS("the race detector sees no synchronization in %s, which would be too large for a class file with its"
            + " hooks: it misses data races there, and can report false ones. Split the method or class"),
    /** The method cannot take the hooks for watched fields. */
    UNWATCHED("writes to watched fields are not recorded in %s, which would exceed 64 KB. Split the method"),
    /** BlockHound watches the JDK's native methods, which simulated threads do not call. */
    BLOCKHOUND("BlockHound sees no blocking call in %s. Keep a build without simulation for that check, and exclude the"
            + " tests that expect its error with -Ddetsim.all=-CLASS"),
    /** The JVM rejects the retransformation, as it does for a Flight Recorder event. */
    UNTRACED("reports omit the reads and writes in %s, which the JVM does not let detsim change after loading");

    private final String text;

    Gap(String text) {
        this.text = text;
    }

    /** Returns the note for a class or method, in the form that {@code DetsimClasses.gaps} holds. */
    public String in(String internalName) {
        return text + '\n' + internalName.replace('/', '.');
    }

    /** Returns the note for a method. A class initialiser has one name, although rewriting splits it in two. */
    public String in(String internalName, String method) {
        return in(internalName + '.' + (method.equals("$clinit") ? "<clinit>" : method));
    }
}

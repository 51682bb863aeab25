package java.lang;

import dev.detsim.hooks.Nullable;

/** Tells whether a class belongs to the JDK or to a part of detsim. Code that may run without the agent uses {@code ProgramFrames}. */
public final class DetsimOrigin {
    private DetsimOrigin() {
    }

    /** Returns whether this is the bootstrap or the platform class loader. */
    public static boolean isJdk(@Nullable ClassLoader loader) {
        return loader == null || loader == ClassLoader.getPlatformClassLoader();
    }

    /** Returns whether such a loader has defined a class, as it has the hooks. */
    public static boolean isJdk(Class<?> type) {
        return isJdk(type.getClassLoader());
    }

    /** Returns whether a module or a class is named like those of the JDK. Libraries use {@code javax} and {@code com.sun} too. */
    public static boolean isJdkName(String name) {
        return name.startsWith("java.") || name.startsWith("jdk.") || name.startsWith("sun.");
    }

    /** Returns whether a class is in this module. */
    public static boolean isHook(String name) {
        return name.startsWith("java.lang.Detsim");
    }

    /** Returns whether a class is in the agent. */
    public static boolean isAgent(String name) {
        return name.startsWith("dev.detsim.agent.");
    }

    /** Returns whether a class is in the core or in the simulated C library. */
    public static boolean isCore(String name) {
        return name.startsWith("dev.detsim.core.") || name.startsWith("dev.detsim.natives.");
    }

    /** Returns whether a class is in the core, the C library, the network, the disks, the runner or the engine. */
    public static boolean isSimulator(String name) {
        return isCore(name) || name.startsWith("dev.detsim.net.") || name.startsWith("dev.detsim.fs.")
                || name.startsWith("dev.detsim.runner.") || name.startsWith("dev.detsim.junit.");
    }

    /** Returns whether a class drives the clients of a workload. */
    public static boolean isWorkload(String name) {
        return name.startsWith("dev.detsim.workload.");
    }
}

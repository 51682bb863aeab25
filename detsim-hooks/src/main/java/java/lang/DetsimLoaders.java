package java.lang;

import dev.detsim.hooks.Nullable;
import jdk.internal.misc.Unsafe;

/**
 * Class loaders that a simulated process has made. No other process sees their classes, and they are gone when the run
 * is over. The same holds for hidden classes, which nobody finds by name.
 */
final class DetsimLoaders {
    private static final Unsafe U = Unsafe.getUnsafe();
    private static final long LOCK = U.objectFieldOffset(ClassLoader.class, "assertionLock");

    private DetsimLoaders() {
    }

    /** Marks a loader, and stands where it has an object of its own that it only locks. */
    private static final class OfProcess {
        private final DetsimHolders holders = new DetsimHolders(16);
    }

    /** Marks a loader whose constructor is about to return. */
    static void made(ClassLoader loader) {
        DetsimWorld world = DetsimWorld.current();
        if (world != null) {
            U.putReference(loader, LOCK, new OfProcess());
            world.runtime.createdLoader(loader);
        }
    }

    /** Returns the table for the holders of a loader's classes, or null if no process has made the loader. */
    static @Nullable DetsimHolders holdersOf(ClassLoader loader) {
        return loader.assertionLock instanceof OfProcess own ? own.holders : null;
    }

    /** Returns whether a simulated process has made a class loader or a {@code URLClassPath}. */
    static boolean isMadeInWorld(Object loaderOrClassPath) {
        return loaderOrClassPath instanceof ClassLoader loader ? loader.assertionLock instanceof OfProcess
                : !DetsimAppenders.isShared(loaderOrClassPath);
    }

    /** Returns whether a process or a build has created the loader of a class. A table of the JVM must not keep such a class alive. */
    static boolean isUnloadable(Class<?> type) {
        ClassLoader loader = type.getClassLoader0();
        return loader != null && (loader.assertionLock instanceof OfProcess || loader == DetsimProject.loader);
    }

    /** Whether the class is one that a process has made for itself. */
    static boolean isOfProcess(Class<?> type) {
        ClassLoader loader = type.getClassLoader();
        return loader != null && (type.isHidden() || loader.assertionLock instanceof OfProcess);
    }

    /** Returns whether a simulated process has created a class loader. */
    static boolean isOfProcess(@Nullable ClassLoader loader) {
        return loader != null && loader.assertionLock instanceof OfProcess;
    }
}

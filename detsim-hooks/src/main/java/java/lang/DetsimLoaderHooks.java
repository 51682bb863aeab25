package java.lang;

/** The hook for the locks of class loaders that a simulated process has created. */
public final class DetsimLoaderHooks {
    private DetsimLoaderHooks() {
    }

    /** Result of {@code ClassLoader.getClassLoadingLock}. The caller is about to enter that monitor. */
    public static Object locking(Object lock, ClassLoader loader) {
        DetsimWorld world = DetsimWorld.current();
        if (world != null && DetsimLoaders.isMadeInWorld(loader)) {
            world.runtime.beforeLoading(loader, lock);
        }
        return lock;
    }
}

package dev.detsim.core.world;

import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.world.diagnostics.RunLog;
import java.lang.invoke.MethodType;

/**
 * A run's warnings about the class loaders that its processes have created.
 *
 * <p>Before C2 compiles a method, the thread that has triggered the compilation loads the classes in the method's signature. The loader is
 * then called at a moment that no seed decides. Such a call leaves no trace in a run, unless loading has scheduling points or waits.
 */
final class LoaderWarnings {
    private static final String UNLOCKED = """
            no scheduling points in loadClass of %s, which defines classes without its class loading lock: races there \
            cannot be found. Synchronize on getClassLoadingLock(name), or call loadClass(name, false) in the test""";
    private static final String LOAD_CLASS = "loadClass";

    private final RunLog log;

    LoaderWarnings(RunLog log) {
        this.log = log;
    }

    /** Checks a loader that is about to define a class. {@code isLocked} tells whether the thread holds that loader's own lock. */
    void defines(ClassLoader loader, boolean isLocked) {
        boolean hasPoints = !DetsimLoaderCall.isActive();
        DetsimMode.enterReal();
        try {
            String name = loader.getClass().getName();
            if (!hasPoints && !isLocked) {
                log.count(CounterNames.warning(UNLOCKED, name), 1);
            }
            if (overridesLoadClass(loader.getClass())) {
                mayDiverge(name, "overrides loadClass(String)");
            } else if (hasPoints && isLoading()) {
                mayDiverge(name, "also loads classes outside loadClass(String)");
            }
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Notes that other threads could run, or that time has passed, during a call of a loader of this class. */
    void waited(Class<?> loader) {
        mayDiverge(loader.getName(), "waits while it loads a class");
    }

    private void mayDiverge(String loader, String reason) {
        log.count(CounterNames.compilerWarning("A replay may diverge, because the optimizing JIT compiler can call"
                + " the class loader %s at any moment, and that loader " + reason
                + ". Run the test with -XX:TieredStopAtLevel=1", loader), 1);
    }

    private static boolean isLoading() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getMethodName().equals(LOAD_CLASS)));
    }

    private static boolean overridesLoadClass(Class<?> loader) {
        return loader.getClassLoader() != null && DetsimOverrides.overrides(loader, ClassLoader.class, LOAD_CLASS,
                MethodType.methodType(Class.class, String.class));
    }
}

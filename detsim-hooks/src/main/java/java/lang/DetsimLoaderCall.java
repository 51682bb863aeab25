package java.lang;

import dev.detsim.hooks.Nullable;

/**
 * Lets a class loader of a simulated process read its node's disk when it is called in real mode. The JVM loads classes while it links,
 * reflects or transforms, and real mode sees only the host's files.
 *
 * <p>The thread returns to its world for the call, but leaves no trace there, as in a class initializer: the caller may hold a lock of the
 * whole JVM, and whether it makes the call can depend on the JVM's caches. The same holds for each call of {@code loadClass(String)} in a world.
 */
public final class DetsimLoaderCall {
    /** The initializer's name. One with a slash and a dot uses the process's own static fields of the JDK, such as its open jars. */
    private static final String INITIALIZER = "java/lang/ClassLoader.loadClass";

    private final @Nullable DetsimLoaderCall outer;
    /** The nesting of real mode that this call has suspended. */
    private final int realDepth;
    /** The number of calls within this one that have not left real mode themselves. */
    private int nested;
    private final Class<?> receiver;
    /** The world's progress when the call began. */
    private final long began;

    private DetsimLoaderCall(DetsimContinuation thread, int realDepth, Class<?> receiver) {
        outer = thread.loaderCall;
        this.realDepth = realDepth;
        this.receiver = receiver;
        began = thread.world.runtime.progress();
    }

    /** Begins a call of a class loader, or of the class path of one. */
    public static void enter(Object receiver) {
        DetsimCarrier carrier = DetsimMode.active == 0 ? null : DetsimCarrier.current();
        if (carrier == null || carrier.current == null) {
            return;
        }
        DetsimContinuation thread = carrier.current;
        if (carrier.real > 0 ? carrier.outer != null && DetsimLoaders.isMadeInWorld(receiver)
                : thread.loaderCall == null && isLoaderOfProcess(receiver)) {
            thread.loaderCall = new DetsimLoaderCall(thread, carrier.real, receiver.getClass());
            while (carrier.real > 0) {
                DetsimMode.exitReal();
            }
            DetsimHolderTable statics = DetsimHolderTable.current();
            thread.world.enterInitializer(INITIALIZER);
            statics.enter();
        } else if (thread.loaderCall != null) {
            thread.loaderCall.nested++;
        }
    }

    /** When the JVM resolves a class depends on its compilers, and decides how much work is left for the program's own calls. */
    private static boolean isLoaderOfProcess(Object receiver) {
        return receiver instanceof ClassLoader && DetsimMode.inWorld() && DetsimLoaders.isMadeInWorld(receiver);
    }

    /** Undoes {@link #enter}. */
    public static void exit() {
        DetsimContinuation thread = mounted();
        DetsimLoaderCall call = thread == null ? null : thread.loaderCall;
        if (thread != null && call != null && call.nested-- == 0) {
            thread.loaderCall = call.outer;
            if (call.began != thread.world.runtime.progress()) {
                thread.world.runtime.waitedWhileLoading(call.receiver);
            }
            thread.world.exitInitializer();
            for (int i = 0; i < call.realDepth; i++) {
                DetsimMode.enterReal();
            }
        }
    }

    /** Prepares for the agent's calls of a loader that defines a class. The thread may block in them, because it leaves real mode. */
    static void beforeDefining(@Nullable ClassLoader loader) {
        DetsimContinuation thread = loader != null && DetsimLoaders.isMadeInWorld(loader) ? mounted() : null;
        if (loader != null && thread != null) {
            if (DetsimMode.inWorld()) {
                thread.world.runtime.beforeDefining(loader);
            }
            DetsimVirtualThreads.get().announce(thread);
        }
    }

    /** Returns the nearest of a loader and its ancestors that no process has made; null stands for the JVM's own. */
    public static @Nullable ClassLoader sharedAncestor(ClassLoader loader) {
        ClassLoader ancestor = loader;
        while (ancestor != null && DetsimLoaders.isMadeInWorld(ancestor)) {
            ancestor = ancestor.getParent();
        }
        return ancestor;
    }

    /** Returns whether the calling thread is in such a call. Its reads have no scheduling points, and no faults. */
    public static boolean isActive() {
        DetsimContinuation thread = mounted();
        return thread != null && thread.loaderCall != null;
    }

    private static @Nullable DetsimContinuation mounted() {
        DetsimCarrier carrier = DetsimMode.active == 0 ? null : DetsimCarrier.current();
        return carrier == null ? null : carrier.current;
    }
}

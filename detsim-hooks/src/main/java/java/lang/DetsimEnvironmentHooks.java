package java.lang;

import java.lang.ref.Cleaner;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import jdk.internal.ref.PhantomCleanable;

/**
 * The hooks of {@code Runtime}. Some classes of the JDK cache the processor count in a static field: what is read from it
 * is replaced by the world's count.
 */
public final class DetsimEnvironmentHooks {
    private static final int SPINS_PER_ARRIVAL = 1 << 8;

    private DetsimEnvironmentHooks() {
    }

    public static int availableProcessors(Runtime runtime) {
        DetsimWorld w = DetsimWorld.current();
        return w == null ? runtime.availableProcessors() : w.runtime.availableProcessors();
    }

    public static long freeMemory(Runtime runtime) {
        return hasFixedMemory() ? 256L << 20 : runtime.freeMemory();
    }

    public static long totalMemory(Runtime runtime) {
        return hasFixedMemory() ? 512L << 20 : runtime.totalMemory();
    }

    public static long maxMemory(Runtime runtime) {
        return hasFixedMemory() ? 1024L << 20 : runtime.maxMemory();
    }

    private static boolean hasFixedMemory() {
        return DetsimMode.inWorld() && DetsimCollector.current() == null;
    }

    /** In a world nothing is collected; others may run, so that time passes for a loop that waits for a collection. */
    public static void gc(Runtime runtime) {
        if (DetsimMode.inWorld()) {
            DetsimCollector collector = DetsimCollector.current();
            if (collector != null) {
                collector.collect();
            }
            DetsimWorld.current().mayWait();
            Thread.yield();
        } else {
            runtime.gc();
        }
    }

    /** {@code Runtime.exit}. */
    public static void exit(Runtime runtime, int status) {
        DetsimWorld.current().runtime.exit(status, true);
    }

    /** {@code Runtime.halt}: no shutdown hooks. */
    public static void halt(Runtime runtime, int status) {
        DetsimWorld.current().runtime.exit(status, false);
    }

    /** Before the return of {@code Reference}'s constructor. */
    public static void retain(Object reference, Object referent, Object queue) {
        DetsimWorld w = DetsimWorld.current();
        if (w == null || referent == null || reference instanceof DetsimShadow) {
            return;
        }
        if (w.collector == null || reference instanceof PhantomCleanable) {
            w.runtime.retain(reference, referent);
        } else {
            w.collector.referred(reference, referent);
        }
    }

    /** Head of {@code Finalizer.register}: what a dead process has left is not finalized. Outside, that would be real. */
    public static boolean isLeft(Object made) throws Throwable {
        DetsimCollector collector = DetsimCollector.current();
        if (collector != null) {
            collector.finalizeLater(made);
        }
        return DetsimMode.inWorld();
    }

    /** {@code Cleaner.register}: in a world, an object is cleaned up when it is closed, or not at all. */
    public static Cleaner.Cleanable cleanup(Cleaner cleaner, Object object, Runnable action) {
        if (!DetsimMode.inWorld()) {
            return cleaner.register(object, action);
        }
        Objects.requireNonNull(object, "obj");
        var cleanup = new DetsimCleanup(Objects.requireNonNull(action, "action"));
        DetsimCollector collector = DetsimCollector.current();
        if (collector != null && !DetsimOrigin.isJdk(action.getClass())) {
            collector.cleanLater(object, cleanup);
        }
        return cleanup;
    }

    /** The cached number of processors. */
    public static int number(int real) {
        DetsimWorld w = DetsimWorld.current();
        return w == null ? real : w.runtime.processors();
    }

    /** Whether there is only one processor. */
    public static boolean isSingle(boolean real) {
        DetsimWorld w = DetsimWorld.current();
        return w == null ? real : w.runtime.processors() == 1;
    }

    /** The number of parts into which a parallel stream splits its work. */
    public static int leafTarget(int real) {
        DetsimWorld w = DetsimWorld.current();
        return w == null ? real : w.runtime.processors() << 2;
    }

    /** How often a {@code Phaser} looks for others before it blocks. */
    public static int spinsPerArrival(int real) {
        DetsimWorld w = DetsimWorld.current();
        return w == null ? real : w.runtime.processors() < 2 ? 1 : SPINS_PER_ARRIVAL;
    }

    /** Result of {@code ProcessEnvironment.environment}, which is empty in a world: adds the variables of the calling process. */
    public static Map<String, String> inheritedVariables(Map<String, String> copy) {
        if (DetsimMode.inWorld()) {
            copy.putAll(System.getenv());
        }
        return copy;
    }

    /** In a world, the modules of a layer are in the order of their names. */
    public static Set<Module> modules(Set<Module> hashed) {
        if (!DetsimMode.inWorld()) {
            return hashed;
        }
        Map<String, Module> byName = new TreeMap<>();
        for (Module each : hashed) {
            byName.put(each.getName(), each);
        }
        return Collections.unmodifiableSet(new LinkedHashSet<>(byName.values()));
    }
}

package java.lang;

import java.util.HashSet;
import java.util.Set;
import java.util.function.BiConsumer;
import jdk.internal.misc.Unsafe;

/** The hooks of Mockito, whose classes of mocks are made once in a JVM. */
public final class DetsimMockHooks {
    private static final int ACCESSES_PER_CALL = 1_000;
    /** The names of the mock classes that this build has asked for; guarded by itself. */
    private static final Set<String> NAMES = new HashSet<>();
    /** Takes Mockito's instrumentation, and registers a class file transformer that runs after detsim's own. Set by the agent. */
    public static volatile BiConsumer<Object, Object> lateTransformers;
    private static volatile boolean hasTransformer;

    private DetsimMockHooks() {
    }

    /** Counts the work of a call of a mock, which records a stack trace. A loop over mocks would otherwise make millions of calls in a second. */
    public static void called(Object handler, Object invocation) {
        if (DetsimWorld.current() != null && DetsimCarrier.current().current instanceof DetsimContinuation thread
                && !thread.isInSharedInitializer()) {
            thread.hiddenAccesses += ACCESSES_PER_CALL;
        }
    }

    /**
     * Replaces Mockito's call of {@code Instrumentation.addTransformer}. If detsim saw the code that Mockito adds to a mocked class, it
     * would insert scheduling points there, and every later run that uses the class would change.
     */
    public static void addTransformer(Object instrumentation, Object transformer, boolean canRetransform) {
        if (hasTransformer) {
            // A daemon resets the table of mock makers, so each build would add one more transformer.
            DetsimProject.retire("Mockito created a second inline mock maker");
        }
        hasTransformer = true;
        lateTransformers.accept(instrumentation, transformer);
    }

    /**
     * Replaces the call by which Mockito initializes a class before it rewrites it. Only the first run makes that call, so it must not run
     * the initializer of a simulated process.
     */
    public static Class<?> forName(String name, boolean initialize, ClassLoader loader) throws ClassNotFoundException {
        Class<?> type = Class.forName(name, initialize && DetsimHolderTable.current() == DetsimHolderTable.OUTSIDE,
                loader);
        if (initialize) {
            Unsafe.getUnsafe().ensureClassInitialized(type);
        }
        return type;
    }

    /** Initializes a class in the running process before its static methods or constructors are mocked, since its initializer may call them. */
    public static void initialize(Object generator, Class<?> type) {
        Unsafe.getUnsafe().ensureClassInitialized(type);
        DetsimClasses.ensure(type);
    }

    /**
     * Returns the identity hash with which Mockito looks up whether an object is a mock, or 0 if the object has none. The lookup must not
     * assign a hash: that would change later hashes, and could call a mocked method of the object again.
     */
    public static int hash(Object o) {
        return !(o instanceof Class<?>) && DetsimHashes.isUnhashed(o) ? 0 : DetsimHashHooks.identityHash(o);
    }

    /** The name of a class of mocks: the third part, which is drawn at random, becomes a number. */
    public static String name(String format, Object[] parts) {
        for (int number = 0;; number++) {
            String name = String.format(format, parts[0], parts[1], number);
            if (DetsimProject.SYSTEM.findLoadedClass(name) == null) {
                synchronized (NAMES) {
                    if (NAMES.add(name)) {
                        return name;
                    }
                }
            }
        }
    }

    /** Returns whether a class is the mock class of a type, or one of its auxiliary classes. No two of them get the same name. */
    static boolean isMockClass(String name) {
        return name.contains("$MockitoMock$");
    }

    /** Frees the names of the mock classes that end with a daemon's build. */
    static void endBuild() {
        synchronized (NAMES) {
            NAMES.clear();
        }
    }
}

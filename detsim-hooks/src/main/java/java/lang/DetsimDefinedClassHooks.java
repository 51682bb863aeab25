package java.lang;

import java.nio.ByteBuffer;
import java.security.ProtectionDomain;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Supplier;

/**
 * The hooks for classes that are defined by name. A class loader takes a name once, but may outlive the processes that use it: where a
 * new one defines what another has defined, from the same bytes, it gets the class that is there. Until then it does not find what
 * another has made at run time.
 */
public final class DetsimDefinedClassHooks {
    /** Guards itself, and is used in real mode only. */
    private static final Map<Class<?>, Definition> DEFINED = new WeakHashMap<>();
    /** As long as Byte Buddy's own. */
    private static final String MEMBER = "ofDetsim";
    /** Whether any class was made at run time: nobody else pays for them. */
    private static volatile boolean anyMade;

    private DetsimDefinedClassHooks() {
    }

    /** The hash of the bytes that a class was made from, whether that was at run time, and the processes that have defined it. */
    private record Definition(int hash, boolean isMade, Set<Object> by) {
    }

    /** {@code ClassLoader.defineClass1}. */
    public static Class<?> define(ClassLoader loader, String name, byte[] bytes, int from, int length,
            ProtectionDomain domain, String source) {
        // The JDK's class loaders work in real mode, so a definition in a world is that of a generated class.
        ClassLoader definer = DetsimMode.inWorld() ? DetsimProjectHooks.definerOfGenerated(loader, name)
                : DetsimProject.definer(loader, name);
        return once(loader, name, bytes, from, length, false,
                () -> ClassLoader.defineClass1(definer, name, bytes, from, length, domain, source));
    }

    /** {@code ClassLoader.defineClass2}, for buffers outside of the heap. */
    public static Class<?> defineDirect(ClassLoader loader, String name, ByteBuffer bytes, int from, int length,
            ProtectionDomain domain, String source) {
        byte[] copy = new byte[length];
        bytes.get(from, copy);
        return define(loader, name, copy, 0, length, domain, source);
    }

    /** {@code Lookup.defineClass}, by which programs define what they have made at run time. */
    static Class<?> made(ClassLoader loader, String name, byte[] bytes, Supplier<Class<?>> definition) {
        DetsimProjectHooks.definerOfGenerated(loader, name);
        return once(loader, name, bytes, 0, bytes.length, true, definition);
    }

    private static Class<?> once(ClassLoader loader, String name, byte[] bytes, int from, int length, boolean isMade,
            Supplier<Class<?>> definition) {
        DetsimLoaderCall.beforeDefining(loader);
        if (name == null || loader == null) {
            return definition.get();
        }
        int hash = Arrays.hashCode(from == 0 && length == bytes.length ? bytes
                : Arrays.copyOfRange(bytes, from, from + length));
        Object process = process();
        synchronized (loader.getClassLoadingLock(name)) {
            Class<?> there = find(loader, name);
            if (there != null && isOfOther(there, hash, process)) {
                return there;
            }
            Class<?> made = definition.get();
            note(made, hash, isMade, process);
            return made;
        }
    }

    private static Object process() {
        DetsimWorld w = DetsimWorld.current();
        return w == null ? DetsimMode.class : w.process();
    }

    private static Class<?> find(ClassLoader loader, String name) {
        DetsimMode.enterReal();
        try {
            return loader.findLoadedClass(name);
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Guard of {@link #loadInRealMode}. */
    public static boolean isLauncher(ClassLoader loader) {
        return loader == DetsimStartup.loader && DetsimMode.inWorld();
    }

    /** {@code ClassLoader.loadClass} of the loader that has loaded detsim and the tests. */
    public static Class<?> loadInRealMode(ClassLoader loader, String name, boolean resolve)
            throws ClassNotFoundException {
        Class<?> found;
        DetsimMode.enterReal();
        try {
            found = loader.loadClass(name, resolve);
        } finally {
            DetsimMode.exitReal();
        }
        return own(found);
    }

    /** Result of {@code ClassLoader.findLoadedClass}. */
    public static Class<?> loaded(Class<?> type) {
        return isOnlyOfOthers(type) ? null : type;
    }

    /** Result of methods that throw where there is no class. */
    public static Class<?> own(Class<?> type) throws ClassNotFoundException {
        if (isOnlyOfOthers(type)) {
            throw new ClassNotFoundException(type.getName());
        }
        DetsimInputs.found(type);
        return type;
    }

    /** Replaces the generation of classes for a dynamic class data archive. */
    public static Object[] noHolderClasses(String[] lines) {
        return new Object[0];
    }

    /** Result of {@code ClassEmitter.getNextHook} of CGLIB. Emitters of several kinds can each add one numbered method to a class. */
    public static int hookNumber(int real, Object emitter) {
        return DetsimMode.inWorld() ? emitter.getClass().getName().hashCode() >>> 1 : real;
    }

    /** Guard of {@link #member}. Tests also call that method for unique data, so only code generators get the constant. */
    public static boolean isNamingMember() {
        if (!DetsimMode.inWorld()) {
            return false;
        }
        DetsimMode.enterReal();
        try {
            for (StackTraceElement frame : new Throwable().getStackTrace()) {
                String caller = frame.getClassName();
                if (!caller.startsWith("java.") && !caller.endsWith(".RandomString")) {
                    return caller
                            .matches(".*\\.bytebuddy\\..*|(org\\.(mockito|easymock|spockframework)|io\\.mockk)\\..*");
                }
            }
            return false;
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** {@code RandomString.make} of Byte Buddy. */
    public static String member() {
        return MEMBER;
    }

    /** Whether other processes have made the class at run time, and the running one has not. */
    private static boolean isOnlyOfOthers(Class<?> type) {
        if (!anyMade || type == null || !DetsimMode.inWorld()) {
            return false;
        }
        Object process = process();
        DetsimMode.enterReal();
        try {
            synchronized (DEFINED) {
                Definition definition = DEFINED.get(type);
                return definition != null && definition.isMade && !definition.by.contains(process);
            }
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** The process has it from now on, even if its own bytes are others, and the definition fails. */
    private static boolean isOfOther(Class<?> there, int hash, Object process) {
        DetsimMode.enterReal();
        try {
            synchronized (DEFINED) {
                Definition definition = DEFINED.get(there);
                return definition != null && definition.by.add(process) && definition.hash == hash;
            }
        } finally {
            DetsimMode.exitReal();
        }
    }

    private static void note(Class<?> made, int hash, boolean isMade, Object process) {
        DetsimMode.enterReal();
        try {
            Set<Object> by = Collections.newSetFromMap(new WeakHashMap<>());
            by.add(process);
            synchronized (DEFINED) {
                DEFINED.put(made, new Definition(hash, isMade, by));
            }
            anyMade |= isMade;
        } finally {
            DetsimMode.exitReal();
        }
    }
}

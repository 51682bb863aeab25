package java.lang;

import dev.detsim.hooks.Nullable;
import java.io.File;
import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.ref.WeakReference;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.jar.JarFile;
import jdk.internal.loader.URLClassPath;
import jdk.internal.misc.Unsafe;

/**
 * Lets a JVM that serves several builds load the project's classes anew for each of them.
 *
 * <p>The system class loader keeps its whole class path, and finds every class as usual. Only the last step differs: a class in one of the
 * project's packages is defined by the build's own loader, which can be unloaded. {@link DetsimProjectHooks} hides that loader, so that a program
 * sees one class path, as in any other JVM.
 */
public final class DetsimProject {
    static final ClassLoader SYSTEM = ClassLoader.getSystemClassLoader();

    /** Set by the agent. */
    public static volatile @Nullable Agent agent;
    /** The loader of the running build; null in a JVM that serves only one. It changes only while no simulation runs. */
    static @Nullable ClassLoader loader;
    /** The prototypes of the holders of that loader's classes. */
    static @Nullable DetsimHolders holders;
    /** Gets the name of each property that a world reads in an initializer or in one step; null in a JVM that serves only one build. */
    static @Nullable Consumer<String> properties;
    /** Tests whether that loader defines the class with a binary name. */
    static Predicate<String> isOwned = name -> false;
    private static volatile @Nullable String obstacle;
    /** Tells for each library class with a note whether the running build has yet to call it. */
    private static boolean[] isUnused = new boolean[0];

    private DetsimProject() {
    }

    /** The agent's part of a build's begin and end. */
    public interface Agent {
        /** Returns whether the classes of a package can be loaded anew. Those of detsim itself cannot. */
        boolean canReload(String packageName);

        /** Starts a build whose own classes are in these packages. */
        void begin(Set<String> packages);

        /** Notes that the calling thread starts the initializer of a class. */
        void initializing(String name);

        /** Notes the end of that initializer. */
        void initialized(Class<?> type);

        /** Notes a build's first call of a library class with a note. */
        void uses(int index);

        /** Returns the binary name of the class that has this number in {@link DetsimInputs}. */
        String nameOf(int index);

        /** Returns a checksum of a loaded class of the project after its rewriting; empty for any other binary name. */
        String versionOf(String name);

        /** Returns whether a method of the project is too large to report its use. */
        boolean hasMissedCode();

        /** Forgets the classes of the build, and resets those that all worlds share. */
        void end();
    }

    /** Start of a class initializer. Those of the JDK are of no interest, and can run while the agent loads its own classes. */
    public static void initializing(String name) {
        Agent listener = agent;
        if (loader != null && listener != null && !name.startsWith("java")) {
            DetsimMode.enterReal();
            try {
                listener.initializing(name);
            } finally {
                DetsimMode.exitReal();
            }
        }
    }

    /** End of a class initializer; the type is null if its class file is too old to name it. */
    public static void initialized(@Nullable Class<?> type) {
        Agent listener = agent;
        if (loader != null && listener != null && type != null && type.getClassLoader0() != null) {
            DetsimMode.enterReal();
            try {
                listener.initialized(type);
            } finally {
                DetsimMode.exitReal();
            }
        }
    }

    /** Start of each method of a library class with a note in {@link DetsimClasses#gaps}. */
    public static void uses(int index) {
        Agent listener = index < isUnused.length && isUnused[index] ? agent : null;
        if (listener != null) {
            DetsimMode.enterReal();
            try {
                listener.uses(index);
                isUnused[index] = false;
            } finally {
                DetsimMode.exitReal();
            }
        }
    }

    /** Makes the next call of each of so many classes reach {@link Agent#uses}. No simulation may be running. */
    public static void awaitUses(int classes) {
        isUnused = new boolean[classes];
        Arrays.fill(isUnused, true);
    }

    /** Passes the paths of the files that code reads or looks for, lists, or opens for writing. See {@link DetsimLookupHooks}. */
    public static void watchFiles(Consumer<String> reads, Consumer<String> listings, Consumer<String> writes) {
        DetsimLookupHooks.listen(reads, listings, writes);
    }

    /** Passes the path of a jar, and the name of each entry that is looked up in it. */
    public static void watchJars(BiConsumer<String, String> reads) {
        DetsimLookupHooks.entries = reads;
    }

    /** Replaces the open jars with these paths. The collector closes the old ones, because another thread may be loading a class. */
    public static void reopenJars(Set<String> paths) throws IOException {
        Unsafe unsafe = Unsafe.getUnsafe();
        Object classPath =
                unsafe.getReference(SYSTEM, DetsimMembers.offset("jdk.internal.loader.BuiltinClassLoader", "ucp"));
        Object loaders =
                unsafe.getReference(classPath, DetsimMembers.offset("jdk.internal.loader.URLClassPath", "loaders"));
        long jar = DetsimMembers.offset("jdk.internal.loader.URLClassPath$JarLoader", "jar");
        for (Object each : ((List<?>) loaders).toArray()) {
            if (DetsimMembers.type("jdk.internal.loader.URLClassPath$JarLoader").isInstance(each)
                    && unsafe.getReference(each, jar) instanceof JarFile old && paths.contains(old.getName())) {
                unsafe.putReferenceVolatile(each, jar,
                        new JarFile(new File(old.getName()), true, JarFile.OPEN_READ, JarFile.runtimeVersion()));
            }
        }
        unsafe.ensureClassInitialized(DetsimMembers.type("sun.net.www.protocol.jar.JarFileFactory"));
        synchronized (DetsimMembers.value("sun.net.www.protocol.jar.JarFileFactory", "instance")) {
            ((Map<?, ?>) DetsimMembers.value("sun.net.www.protocol.jar.JarFileFactory", "fileCache")).clear();
            ((Map<?, ?>) DetsimMembers.value("sun.net.www.protocol.jar.JarFileFactory", "urlCache")).clear();
        }
    }

    /** Passes the names of the properties that a world reads in an initializer or in one step. */
    public static void watchProperties(Consumer<String> reads) {
        properties = reads;
    }

    /** Sets the permissions that new files of this JVM, and of the programs that it starts, do not get. */
    @SuppressWarnings("restricted")
    public static void setUmask(int mask) throws Throwable {
        Linker linker = Linker.nativeLinker();
        linker.downcallHandle(linker.defaultLookup().findOrThrow("umask"),
                FunctionDescriptor.ofVoid(ValueLayout.JAVA_INT)).invokeExact(mask);
    }

    /** Creates the loader for the classes whose binary names match. */
    public static void begin(Predicate<String> names) throws Throwable {
        MethodHandle constructor = DetsimMembers.constructor("jdk.internal.loader.BuiltinClassLoader",
                "(Ljava/lang/String;Ljdk/internal/loader/BuiltinClassLoader;Ljdk/internal/loader/URLClassPath;)V");
        // Stack traces and the JVM's messages show the name of a loader, and its address unless it is a built-in one.
        ClassLoader created = (ClassLoader) constructor.invoke(SYSTEM.getName(), SYSTEM, (URLClassPath) null);
        isOwned = names;
        DetsimNameHooks.beginBuild();
        holders = new DetsimHolders(1 << 6);
        loader = created;
    }

    /** Drops the build's loader, and all static state outside of simulations. The result is cleared once nothing refers to the build's classes. */
    public static WeakReference<ClassLoader> end(Set<String> packages) {
        WeakReference<ClassLoader> ended = new WeakReference<>(loader);
        loader = null;
        holders = null;
        DetsimHolderTable.OUTSIDE.clear();
        DetsimParts.clear();
        DetsimMockHooks.endBuild();
        // A package remembers its annotations.
        ((Map<?, ?>) Unsafe.getUnsafe().getReference(SYSTEM, DetsimMembers.offset("java.lang.ClassLoader", "packages")))
                .keySet().removeAll(packages);
        if (SYSTEM.classAssertionStatus != null) {
            retire("the class loader's assertion status was changed");
        }
        return ended;
    }

    /** Returns the files of the native libraries that this JVM has loaded. */
    public static Object[] nativeLibraries() {
        return ((Set<?>) DetsimMembers.value("jdk.internal.loader.NativeLibraries", "loadedLibraryNames")).toArray();
    }

    /** Notes that the running build has left something that a later one could see. */
    public static void retire(String reason) {
        if (obstacle == null) {
            obstacle = reason;
        }
    }

    /** Returns the first reason why this JVM must serve no further build, or null. */
    public static @Nullable String obstacle() {
        return obstacle;
    }

    /** Returns the loader that defines a class in place of {@code requested}. */
    public static ClassLoader definer(ClassLoader requested, @Nullable String name) {
        ClassLoader own = loader;
        if (own == null || requested != SYSTEM || name == null) {
            return requested;
        }
        DetsimMode.enterReal();
        try {
            return isOwned.test(name.replace('/', '.')) ? own : requested;
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Returns whether a simulated process has created a class loader, whose classes then end with the run. */
    public static boolean isOfProcess(@Nullable ClassLoader created) {
        return DetsimLoaders.isOfProcess(created);
    }

    /** Returns whether the build's loader has defined a class. */
    static boolean has(Class<?> type) {
        return loader != null && type.getClassLoader0() == loader;
    }
}

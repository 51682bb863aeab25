package java.lang;

import dev.detsim.hooks.Nullable;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Arrays;
import java.util.function.Predicate;
import java.util.zip.CRC32C;

/**
 * The native libraries of the program that worlds may use. A library is loaded once in a JVM for each class loader, outside of all
 * worlds, whoever unpacks it again in its own process.
 */
public final class DetsimNatives {
    /** Whether the library of a class, given by its internal name, may be loaded in worlds. Set by the agent. */
    public static volatile Predicate<String> admitted = name -> false;
    /** The last one that was loaded; guarded by the class. */
    private static @Nullable Library last;

    private DetsimNatives() {
    }

    /** A loaded library: who has loaded it, and what its file contains. */
    private static final class Library {
        private final ClassLoader loader;
        private final long content;
        /** The number that it has if it is simulated. */
        private final int number;
        private final @Nullable Library before;

        Library(Class<?> caller, long content, int number) {
            loader = caller.getClassLoader();
            this.content = content;
            this.number = number;
            before = last;
        }
    }

    /** Whether the library of a class may be loaded in worlds. */
    static boolean admits(String className) {
        DetsimMode.enterReal();
        try {
            return className.startsWith("dev.detsim.natives.") || admitted.test(className.replace('.', '/'));
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Whether the caller of the JDK is such a class. */
    static boolean isAskedByAdmitted() {
        boolean isAdmitted = admits(caller());
        if (isAdmitted) {
            DetsimProject.retire("a native library was loaded");
        }
        return isAdmitted;
    }

    /** Returns the name of the class that has called the JDK or the core; empty if there is none. */
    static String caller() {
        DetsimMode.enterReal();
        try {
            for (StackTraceElement frame : new Throwable().getStackTrace()) {
                String name = frame.getClassName();
                if (!DetsimOrigin.isJdkName(name) && !name.startsWith("dev.detsim.core.")) {
                    return name;
                }
            }
            return "";
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Returns the option that admits the library that has called the JDK. */
    public static String optionForCaller() {
        String caller = caller();
        return "-Ddetsim.natives=" + (caller.contains(".") ? caller.substring(0, caller.lastIndexOf('.') + 1) : caller);
    }

    /** Returns a segment of native memory, without the warning that code outside the JDK would cause. */
    public static MemorySegment segment(long address, long bytes) {
        return MemorySegment.ofAddress(address).reinterpret(bytes);
    }

    /** The address at which C code can call a function of Java; for ever. To be called in real mode. */
    public static long function(MethodHandle target, FunctionDescriptor type) {
        return Linker.nativeLinker().upcallStub(target, type, Arena.global()).address();
    }

    /** A function of C at an address. To be called in real mode. */
    public static MethodHandle foreign(long address, FunctionDescriptor type) {
        return Linker.nativeLinker().downcallHandle(MemorySegment.ofAddress(address), type);
    }

    /** The address of a function of the C library. */
    public static long address(String name) {
        return Linker.nativeLinker().defaultLookup().findOrThrow(name).address();
    }

    /** Lets a process use a library that its class loader has as a resource: by a copy, whose calls of the system are simulated. */
    static void simulate(Class<?> user, String resource) {
        if (DetsimNativeCalls.libraries == null) {
            throw DetsimWorld.current()
                    .refuse("the native library [" + resource
                            + "] (dev.detsim:detsim-natives is not on the class path)");
        }
        int library;
        DetsimMode.enterReal();
        try {
            library = numberOf(user, resource);
        } finally {
            DetsimMode.exitReal();
        }
        DetsimNativeCalls.libraries.use(library);
    }

    private static synchronized int numberOf(Class<?> user, String resource) {
        Library known = find(user, resource.hashCode());
        if (known == null) {
            last = new Library(user, resource.hashCode(), load(user, resource));
            known = last;
        }
        return known.number;
    }

    private static int load(Class<?> user, String resource) {
        if (DetsimClasses.early.contains(user.getName().replace('.', '/'))) {
            throw new UnsatisfiedLinkError("[" + user.getName()
                    + "] was loaded before the detsim agent was attached, so its native library cannot be simulated."
                    + " Start the JVM with -javaagent:<path of detsim-agent.jar>");
        }
        try (InputStream in = user.getClassLoader().getResourceAsStream(resource)) {
            if (in == null) {
                throw new UnsatisfiedLinkError("the library [" + resource + "] is not on the class path");
            }
            load(Runtime.getRuntime(), user, DetsimNativeCalls.libraries.load(in.readAllBytes()));
            return DetsimNativeCalls.libraries.loaded();
        } catch (IOException e) {
            throw new UnsatisfiedLinkError("the library [" + resource + "] cannot be read: " + e);
        }
    }

    /** Loads a file of the calling process, which may exist nowhere else. */
    static void load(Runtime runtime, Class<?> caller, String file) {
        byte[] bytes;
        try (FileInputStream in = new FileInputStream(file)) {
            bytes = in.readAllBytes();
        } catch (IOException e) {
            throw new UnsatisfiedLinkError("Can't load library: " + file);
        }
        DetsimMode.enterReal();
        try {
            loadOnce(runtime, caller, bytes);
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Loads what the machine has installed under a name. */
    static void loadInstalled(Runtime runtime, Class<?> caller, String name) {
        DetsimMode.enterReal();
        try {
            runtime.loadLibrary0(caller, name);
        } finally {
            DetsimMode.exitReal();
        }
    }

    private static synchronized void loadOnce(Runtime runtime, Class<?> caller, byte[] bytes) {
        if (find(caller, content(bytes)) == null) {
            load(runtime, caller, bytes);
        }
    }

    private static void load(Runtime runtime, Class<?> caller, byte[] bytes) {
        try {
            File copy = File.createTempFile("detsim", ".so");
            try {
                try (FileOutputStream out = new FileOutputStream(copy)) {
                    out.write(bytes);
                }
                runtime.load0(caller, copy.getPath());
            } finally {
                copy.delete();
            }
        } catch (IOException e) {
            throw new UnsatisfiedLinkError("cannot copy a native library from the simulated disk: " + e);
        }
    }

    /** A library was loaded outside of worlds, or for one. */
    static synchronized void loaded(Class<?> caller, String file) {
        try (FileInputStream in = new FileInputStream(file)) {
            last = new Library(caller, content(in.readAllBytes()), 0);
        } catch (IOException e) {
            throw new UnsatisfiedLinkError("a native library cannot be read after it was loaded: " + e);
        }
    }

    private static @Nullable Library find(Class<?> caller, long content) {
        Library found = last;
        while (found != null && (found.loader != caller.getClassLoader() || found.content != content)) {
            found = found.before;
        }
        return found;
    }

    /** A number that stands for the content of a file. */
    public static long content(byte[] bytes) {
        CRC32C sum = new CRC32C();
        sum.update(bytes);
        return (long) Arrays.hashCode(bytes) << 32 | sum.getValue();
    }
}

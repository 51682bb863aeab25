package java.lang;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Map;
import jdk.internal.loader.NativeLibrary;
import jdk.internal.misc.Unsafe;
import jdk.internal.reflect.CallerSensitive;
import jdk.internal.reflect.Reflection;

/**
 * Keeps worlds out of the native libraries that the JVM has loaded for other code. The agent renames each native method of the program, and
 * puts a guard with the original name in front of it.
 */
public final class DetsimNativeGuard {
    /** Begins the name of a renamed method. */
    private static final String PREFIX = "detsim$";

    private DetsimNativeGuard() {
    }

    /** Private fields of the JDK, looked up at the first use. */
    private static final class Fields {
        static final Unsafe U = Unsafe.getUnsafe();
        static final long LIBRARIES = DetsimMembers.offset("jdk.internal.loader.NativeLibraries", "libraries");
        static final long LOADING_CLASS =
                DetsimMembers.offset("jdk.internal.loader.NativeLibraries$NativeLibraryImpl", "fromClass");
    }

    /** Where the code of a native method is. */
    private enum Source {
        /** In a library that worlds may use. */
        ADMITTED,
        /** In another library. */
        FOREIGN,
        /** Nowhere, or in a library that has registered the method without exporting it. */
        UNKNOWN
    }

    /**
     * Throws if a world calls a native method that it may not. JNI looks for the method's code under the two given symbols.
     *
     * <p>A library's initializer often calls a native method to learn whether the library is loaded. It gets the answer of a fresh JVM, so
     * that a run does not depend on what other tests have loaded.
     */
    @CallerSensitive
    public static void check(String method, String symbol, String overloadedSymbol) {
        DetsimWorld world = DetsimWorld.current();
        if (world == null) {
            return;
        }
        Class<?> type = Reflection.getCallerClass();
        String call;
        boolean isRefused;
        DetsimMode.enterReal();
        try {
            Source source = sourceOf(type, symbol, overloadedSymbol);
            if (source == Source.ADMITTED) {
                return;
            }
            call = "the native method " + type.getName() + "." + method;
            isRefused = source == Source.FOREIGN && !isInInitializer();
        } finally {
            DetsimMode.exitReal();
        }
        throw isRefused ? world.refuse(call)
                : new UnsatisfiedLinkError(call + " has no library in a simulation. If it only computes, allow it with "
                        + DetsimNatives.optionForCaller());
    }

    private static Source sourceOf(Class<?> type, String symbol, String overloadedSymbol) {
        DetsimJnaHooks.Bodies mapped = DetsimJnaHooks.bodies;
        if (DetsimNatives.admits(type.getName()) || (mapped != null && mapped.has(type))) {
            return Source.ADMITTED;
        }
        var libraries = (Map<?, ?>) Fields.U.getReference(ClassLoader.nativeLibrariesFor(type.getClassLoader()),
                Fields.LIBRARIES);
        boolean areAllAdmitted = !libraries.isEmpty();
        for (Object each : libraries.values()) {
            var library = (NativeLibrary) each;
            boolean isAdmitted =
                    DetsimNatives.admits(((Class<?>) Fields.U.getReference(library, Fields.LOADING_CLASS)).getName());
            if (library.find(symbol) != 0 || library.find(overloadedSymbol) != 0) {
                return isAdmitted ? Source.ADMITTED : Source.FOREIGN;
            }
            areAllAdmitted &= isAdmitted;
        }
        return areAllAdmitted ? Source.ADMITTED : Source.UNKNOWN;
    }

    /** The agent has moved most initializers into a method named {@code $clinit}. */
    private static boolean isInInitializer() {
        for (StackTraceElement frame : new Throwable().getStackTrace()) {
            if (frame.getMethodName().equals("<clinit>") || frame.getMethodName().equals("$clinit")) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether this is a renamed method, which reflection must not show. Only those that have a guard are bridges. */
    static boolean isRenamed(Method method) {
        return method.isBridge() && method.getName().startsWith(PREFIX);
    }

    /** Returns whether a method is the guard of one of these methods that is still native. JNA and serialization look for that modifier. */
    static boolean isGuard(Method method, Method[] all) {
        for (Method other : all) {
            if (Modifier.isNative(other.getModifiers()) && isRenamed(other)
                    && other.getName().equals(PREFIX.concat(method.getName()))
                    && hasSameParameters(method, other)) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasSameParameters(Method one, Method other) {
        return Arrays.equals(one.getParameterTypes(), other.getParameterTypes());
    }
}

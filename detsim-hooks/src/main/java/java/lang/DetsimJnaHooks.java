package java.lang;

import dev.detsim.hooks.Nullable;
import java.lang.invoke.MethodType;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.WeakHashMap;
import jdk.internal.reflect.CallerSensitive;
import jdk.internal.reflect.Reflection;

/**
 * The hooks of JNA. In a simulated process, {@link DetsimLibc} implements the native methods of its class {@code Native}, unless the user
 * has admitted JNA's own library. The native methods that a class maps directly get bodies that call JNA, as a mapped interface does.
 */
public final class DetsimJnaHooks {
    /** Set by the agent. */
    public static volatile @Nullable Bodies bodies;

    private static final String NATIVE = "com.sun.jna.Native";
    /** The copies of {@code Native} whose library has been initialized. Guards itself, and is used in real mode. */
    private static final Map<Class<?>, Boolean> INITIALIZED = new WeakHashMap<>();

    private DetsimJnaHooks() {
    }

    /** The classes whose native methods have got bodies that call {@link #callMapped}. Used in real mode. */
    public interface Bodies {
        /** Gives a loaded class its bodies, unless it has them. */
        void add(Class<?> type);

        /** Returns whether a class has them. */
        boolean has(Class<?> type);
    }

    /** Returns whether the calling code uses JNA without its native library. */
    public static boolean isSimulated() {
        return DetsimHolderTable.current() != DetsimHolderTable.OUTSIDE && DetsimLibc.installed != null
                && !DetsimNatives.admits(NATIVE);
    }

    /** Returns whether {@link #callNative} handles a native method of {@code Native}. */
    public static boolean handles(String method) {
        return method.equals("initIDs") || isSimulated();
    }

    /** Runs a native method of {@code Native}. */
    @CallerSensitive
    public static @Nullable Object callNative(String method, Object[] arguments) throws Throwable {
        Class<?> jna = Reflection.getCallerClass();
        DetsimLibc libc = DetsimLibc.installed;
        if (libc != null && isSimulated()) {
            DetsimClasses.ensure(jna);
            return libc.callJna(jna, method, arguments);
        }
        initializeLibrary(jna);
        return null;
    }

    /** Each process initializes {@code Native}, but the real library's variables belong to the JVM, and other worlds may be using them. */
    private static void initializeLibrary(Class<?> jna) throws Throwable {
        DetsimMode.enterReal();
        try {
            synchronized (INITIALIZED) {
                if (!INITIALIZED.containsKey(jna)) {
                    invoke(jna.getDeclaredMethod("detsim$initIDs"), null);
                    INITIALIZED.put(jna, true);
                }
            }
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Finds the class to register if its methods are no longer native. Returns null to let JNA look for native methods. */
    public static @Nullable Class<?> findMapped(Class<?> type) {
        Bodies known = bodies;
        DetsimMode.enterReal();
        try {
            return known != null && known.has(type) ? type : null;
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Head of {@code Native.register}. If the class has bodies, JNA finds no native method to link. */
    public static void register(Class<?> mapped, Object library) {
        DetsimHolderTable process = DetsimHolderTable.current();
        Bodies rewriter = bodies;
        DetsimMode.enterReal();
        try {
            process.jnaLibraries.put(mapped, library);
            if (process != DetsimHolderTable.OUTSIDE && rewriter != null) {
                rewriter.add(mapped);
            }
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Runs a method that was native, and that the caller's class has registered with JNA. It is given by its name and descriptor. */
    @CallerSensitive
    public static @Nullable Object callMapped(String signature, Object[] arguments) throws Throwable {
        Class<?> mapped = Reflection.getCallerClass();
        DetsimClasses.ensure(mapped);
        Object library;
        Method method;
        DetsimMode.enterReal();
        try {
            library = DetsimHolderTable.current().jnaLibraries.get(mapped);
            method = find(mapped, signature);
        } finally {
            DetsimMode.exitReal();
        }
        if (library == null) {
            throw new UnsatisfiedLinkError(method.toString());
        }
        Class<?> type = library.getClass();
        Object function = invoke(type.getDeclaredMethod("getFunction", String.class, Method.class), library,
                method.getName(), method);
        return invoke(function.getClass().getMethod("invoke", Class.class, Object[].class, Map.class), function,
                method.getReturnType(), arguments, invoke(type.getMethod("getOptions"), library));
    }

    private static Method find(Class<?> type, String signature) {
        for (Method method : type.getDeclaredMethods()) {
            if (signature.startsWith(method.getName()) && signature.equals(method.getName().concat(
                    MethodType.methodType(method.getReturnType(), method.getParameterTypes())
                            .toMethodDescriptorString()))) {
                return method;
            }
        }
        throw new InternalError("[" + type.getName() + "] has no method [" + signature + "]");
    }

    private static Object invoke(Method method, @Nullable Object receiver, Object... arguments) throws Throwable {
        try {
            return DetsimModules.open(method).invoke(receiver, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }
}

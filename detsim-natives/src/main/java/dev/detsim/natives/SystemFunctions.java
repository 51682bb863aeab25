package dev.detsim.natives;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import jdk.internal.misc.Unsafe;

/**
 * The functions of the C library as a world has them. Each is a static method with the name that it has in C, but for underscores. C code
 * knows no exceptions: if one is thrown, it is left at once, and the native method throws it.
 */
final class SystemFunctions {
    private static final List<Class<?>> GROUPS = List.of(FileFunctions.class, PathFunctions.class,
            DirectoryFunctions.class, StreamFunctions.class, TimeFunctions.class, MemoryFunctions.class,
            MutexFunctions.class, ConditionFunctions.class, ThreadFunctions.class, ProcessFunctions.class,
            LibraryFunctions.class, TextFunctions.class);
    /** Those that depend on their arguments alone, those of C++, whose library is simulated, and what belongs to the loading of one. */
    private static final Pattern REAL =
            Pattern.compile("(a?(cos|sin|tan)h?|atan2|ceil|exp|floor|fmod|log|log10|log2|pow|sqrt"
                    + "|trunc|ll?round|frexpl|fe[gs]etround|__isnan|mem\\w+|str(?!dup)\\w+|qsort(_r)?|sig(add|empty|fill)set|__ctype_\\w+|is\\w+|to(low|upp)er"
                    + "|wc\\w+|wmem\\w+|mb\\w+|btowc|wctob|\\w*locale|__\\w+_l|nl_langinfo|d?gettext|bind\\w*textdomain\\w*|iconv\\w*"
                    + "|v?sn?printf|sscanf|backtrace\\w*|__tls_get_addr|pthread_mutexattr_\\w+"
                    + "|__stack_chk_fail|__cxa_(?!atexit|thread_atexit)\\w+|__gmon_start__|_Jv_RegisterClasses|_ITM_\\w+|_ZGT\\w+"
                    + "|_Z\\w+|__gxx\\w+|_Unwind_\\w+|__once_proxy|__popcountdi2|__udiv\\w+)");
    /** Functions of C++ that are not in its library. */
    private static final Map<String, String> CPP = Map.of("_ZNSt13random_device9_M_getvalEv", "random",
            "_ZNSo9_M_insertIPKvEERSoT_", "put_address");
    /** Functions that write texts which others may see. */
    private static final Set<String> FORMATTING = Set.of("snprintf", "vsnprintf");
    /** Functions that the tested versions of the stores import, but call only for debugging or for features that need real processes. */
    private static final Pattern RARELY_CALLED =
            Pattern.compile("__getdelim|_?exit|dup2|execlp|fork|fseek|kill|mkostemp|mprotect|msync"
                    + "|pclose|popen|raise|signal|sigwait|statfs|waitpid");
    private static final Unsafe U = Unsafe.getUnsafe();
    private static final Method UNKNOWN = method("unknown");
    private static final Map<String, Long> KNOWN = new HashMap<>();

    private SystemFunctions() {
    }

    private static Method method(String name) {
        try {
            return SystemFunctions.class.getDeclaredMethod(name, String.class);
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Where C code finds a function in a world, instead of the real one; 0 if that is right. */
    static long address(ElfFile.Import wanted, long real) {
        String name = CPP.get(wanted.name());
        if (name == null && (wanted.isOwn() || !wanted.isFunction())) {
            return 0;
        }
        return FORMATTING.contains(wanted.name()) ? MachineCode.formatting(real, address("format"))
                : address(name == null ? wanted.name() : name);
    }

    static synchronized long address(String symbol) {
        return KNOWN.computeIfAbsent(symbol, name -> REAL.matcher(name).matches() ? 0 : make(name));
    }

    /** Returns whether a library may well call this imported function, and would fail then. */
    static boolean isUnexpected(String symbol) {
        return !REAL.matcher(symbol).matches() && !RARELY_CALLED.matcher(symbol).matches()
                && implementation(symbol).isEmpty();
    }

    private static long make(String symbol) {
        return implementation(symbol).map(method -> make(method)).orElseGet(() -> make(UNKNOWN, symbol));
    }

    /** Returns the method that simulates the C function with this symbol, if there is one. */
    static Optional<Method> implementation(String symbol) {
        String name = nameOf(symbol);
        for (Class<?> group : GROUPS) {
            for (Method method : group.getDeclaredMethods()) {
                if (method.getName().equals(name) && !Modifier.isPrivate(method.getModifiers())) {
                    return Optional.of(method);
                }
            }
        }
        return Optional.empty();
    }

    /** {@code pthread_mutex_lock} is {@code pthreadMutexLock}, {@code __xstat64} is {@code xstat}. */
    private static String nameOf(String symbol) {
        StringBuilder name = new StringBuilder();
        for (String word : symbol.replaceAll("^_+|64$", "").split("_")) {
            name.append(name.isEmpty() ? word : Character.toUpperCase(word.charAt(0)) + word.substring(1));
        }
        return name.toString();
    }

    private static long make(Method method, Object... first) {
        try {
            MethodHandle target = MethodHandles.insertArguments(MethodHandles.lookup().unreflect(method), 0, first);
            Class<?> result = method.getReturnType();
            MethodHandle failed = own(result == int.class ? "failed" : "failedLong", result, Throwable.class);
            target = MethodHandles.foldArguments(target, own("checkAlive", void.class));
            MemoryLayout[] parameters = target.type().parameterList().stream().map(SystemFunctions::layout)
                    .toArray(MemoryLayout[]::new);
            return MachineCode
                    .function(DetsimNatives.function(MethodHandles.catchException(target, Throwable.class, failed),
                            FunctionDescriptor.of(layout(result), parameters)));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static MethodHandle own(String name, Class<?> result, Class<?>... parameters)
            throws ReflectiveOperationException {
        return MethodHandles.lookup().findStatic(SystemFunctions.class, name,
                MethodType.methodType(result, parameters));
    }

    /** A thread that was killed leaves C code. */
    static void checkAlive() {
        DetsimNativeCalls.checkAlive();
    }

    static int unknown(String symbol) {
        return failed(new UnsatisfiedLinkError("a native library called the system function [" + symbol + "], which"
                + " is not simulated: use a version of the library that detsim was tested with"));
    }

    private static MemoryLayout layout(Class<?> type) {
        return type == int.class ? ValueLayout.JAVA_INT : ValueLayout.JAVA_LONG;
    }

    /** What C code has called has thrown this: C code is left, and its native method throws it. */
    static int failed(Throwable thrown) {
        if (JavaCalls.caller() != null) {
            U.throwException(thrown);
        }
        DetsimCarrier.current().thrownInNative = thrown;
        U.putLong(MachineCode.LEFT, 1);
        return 0;
    }

    /** The same for functions with a wider result. */
    static long failedLong(Throwable thrown) {
        return failed(thrown);
    }
}

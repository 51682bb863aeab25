package dev.detsim.natives;

import static java.util.Objects.requireNonNull;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Calls of {@link SystemFunctions} from Java code. No C code runs, so they need no machine code, and parallel worlds do not wait. */
final class JavaCalls extends DetsimLibc {
    private static final Pattern LIBRARY =
            Pattern.compile("(.*/)?(lib)?(c|m|rt|dl|pthread|System)(\\.so(\\.\\d+)?|\\.dylib)?");
    /** Fewer than the functions that stay real for the tested native stores, because a program may call any of them. */
    private static final Pattern PURE = Pattern.compile("(a?(cos|sin|tan)h?|atan2|cbrt|ceil|exp|fabs|floor|fmod|hypot"
            + "|log|log10|log2|pow|round|sqrt|trunc)f?|l{0,2}abs|ato(i|l|ll)|mem(chr|cmp|cpy|move|set)"
            + "|str(n?len|n?cmp|n?casecmp|n?cpy|n?cat|r?chr|str|error)|to(low|upp)er|[hn]to[hn][ls]");
    /** The others deal with threads and libraries of C code. */
    private static final Set<Class<?>> GROUPS = Set.of(FileFunctions.class, PathFunctions.class,
            DirectoryFunctions.class, StreamFunctions.class, TimeFunctions.class, MemoryFunctions.class,
            ProcessFunctions.class);
    private static final Set<String> ONLY_FOR_C = Set.of("errnoLocation", "random");
    /** The functions that have no flags or structures, whose layout differs between platforms. */
    private static final Set<String> PORTABLE = Set.of("getpagesize", "getpid", "getuid", "geteuid", "getgid",
            "getegid", "posixMadvise", "mlock", "munlock", "fsync", "close", "malloc", "calloc", "realloc", "free");
    private static final boolean IS_LINUX_X86_64 =
            System.getProperty("os.name").equals("Linux") && System.getProperty("os.arch").equals("amd64");

    /** Used in real mode, and never iterated. */
    private final Map<String, Optional<Method>> functions = new ConcurrentHashMap<>();

    @Override
    public boolean isLibrary(String name) {
        return LIBRARY.matcher(name).matches();
    }

    @Override
    public boolean isPure(String function) {
        return PURE.matcher(function).matches();
    }

    @Override
    public boolean isSimulated(String function) {
        return find(function).isPresent();
    }

    private Optional<Method> find(String function) {
        DetsimMode.enterReal();
        try {
            return functions.computeIfAbsent(function, name -> name.matches("\\w*[a-z]\\w*")
                    ? SystemFunctions.implementation(name).filter(JavaCalls::isOffered) : Optional.empty());
        } finally {
            DetsimMode.exitReal();
        }
    }

    private static boolean isOffered(Method method) {
        return GROUPS.contains(method.getDeclaringClass()) && !ONLY_FOR_C.contains(method.getName())
                && (IS_LINUX_X86_64 || PORTABLE.contains(method.getName()))
                && Stream.concat(Stream.of(method.getReturnType()), Stream.of(method.getParameterTypes()))
                        .allMatch(type -> type == int.class || type == long.class);
    }

    /** As in C, a function ignores further arguments. Those that a variadic call omits are 0. */
    @Override
    public long call(String function, long[] arguments) throws Throwable {
        Method method = find(function).orElseThrow();
        Class<?>[] types = method.getParameterTypes();
        var values = new Object[types.length];
        for (int i = 0; i < values.length; i++) {
            long value = i < arguments.length ? arguments[i] : 0;
            values[i] = types[i] == int.class ? (Object) (int) value : (Object) value;
        }
        DetsimNativeCalls.checkAlive();
        DetsimContinuation thread = thread();
        thread.callsLibc = true;
        try {
            return ((Number) method.invoke(null, values)).longValue();
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        } finally {
            thread.callsLibc = false;
        }
    }

    @Override
    public @Nullable Object callJna(Class<?> jna, String method, Object[] arguments) throws Throwable {
        return new JnaNatives(this, jna).call(method, arguments);
    }

    /** Returns the calling thread, which must be one of a world. */
    static DetsimContinuation thread() {
        return requireNonNull(DetsimCarrier.current().current,
                "an invariant called the C library: call it from a thread of the simulation instead");
    }

    /** Returns the calling thread if it is inside {@link #call}, and null if C code has called the function. */
    static @Nullable DetsimContinuation caller() {
        DetsimCarrier carrier = DetsimCarrier.current();
        return carrier != null && carrier.current != null && carrier.current.callsLibc ? carrier.current : null;
    }
}

package dev.detsim.natives;

import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.CounterNames;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.Field;
import java.util.stream.Stream;
import jdk.internal.misc.Unsafe;
import org.jspecify.annotations.Nullable;

/** The native methods of JNA's class {@code Native}, for JNA 4.3 and later. The only library that they can open is the C library. */
final class JnaNatives {
    private static final Unsafe U = Unsafe.getUnsafe();
    private static final String REMEDY = "If the program cannot do without it, let JNA make real calls with"
            + " -Ddetsim.natives=com.sun.jna. Real calls do not see the simulated disk or clock";
    /** The sizes of a pointer, {@code long}, {@code wchar_t}, {@code size_t}, {@code bool} and {@code long double}. */
    private static final int[] SIZES = {8, 8, 4, 8, 1, 16};
    /** Stands for the address of any library or function. A function is called by its name. */
    private static final long HANDLE = 1;
    /** The flag {@code Function.THROW_LAST_ERROR}. */
    private static final int THROWS_LAST_ERROR = 0x40;

    private final JavaCalls libc;
    private final Class<?> jna;
    private final JnaValues values;

    JnaNatives(JavaCalls libc, Class<?> jna) {
        this.libc = libc;
        this.jna = jna;
        values = new JnaValues(jna);
    }

    /** Runs the native method with this name, and returns its boxed result. */
    @Nullable
    Object call(String method, Object[] arguments) throws Throwable {
        return switch (method) {
            case "initIDs", "setProtected", "setDetachState", "close", "unregister" -> null;
            case "isProtected" -> false;
            case "sizeof" -> SIZES[(int) arguments[0]];
            case "getNativeVersion", "getAPIChecksum" -> version();
            case "getLastError" -> JavaCalls.thread().errno;
            case "setLastError" -> {
                JavaCalls.thread().errno = (int) arguments[0];
                yield null;
            }
            case "malloc" -> MemoryFunctions.malloc((long) arguments[0]);
            case "free" -> MemoryFunctions.free((long) arguments[0]);
            case "open" -> open((String) arguments[0]);
            case "findSymbol" -> find((String) arguments[1]);
            case "invokeInt" -> invoke(arguments, ValueLayout.JAVA_LONG).intValue();
            case "invokeLong", "invokePointer", "invokeVoid" -> invoke(arguments, ValueLayout.JAVA_LONG).longValue();
            case "invokeFloat" -> invoke(arguments, ValueLayout.JAVA_FLOAT).floatValue();
            case "invokeDouble" -> invoke(arguments, ValueLayout.JAVA_DOUBLE).doubleValue();
            case "_getPointer" -> U.getLong((long) arguments[0]);
            case "_getDirectBufferPointer" -> JnaValues.addressOf(arguments[0]);
            default -> JnaMemory.access(method, arguments);
        };
    }

    /** Returns the error for a part of JNA that needs its native library. */
    static UnsatisfiedLinkError unsupported(String what) {
        return new UnsatisfiedLinkError(what + " is not simulated. " + REMEDY);
    }

    private Object version() throws ReflectiveOperationException {
        Field version = jna.getField("VERSION_NATIVE");
        return DetsimModules.open(version).get(null);
    }

    /** Null stands for the libraries that the process has already loaded. */
    private long open(@Nullable String library) {
        if (library != null && !libc.isLibrary(library)) {
            throw unsupported("the native library [" + library + "]");
        }
        return HANDLE;
    }

    /** A program may catch the error and go on, as it does where a function is missing. The sweep's summary then says so. */
    private long find(String function) {
        if (!libc.isSimulated(function) && !libc.isPure(function)) {
            Worlds.count(CounterNames.warning("the program asked JNA for C functions that are not simulated, and got an"
                    + " UnsatisfiedLinkError: %s. " + REMEDY, function));
            throw unsupported("the C function [" + function + "]");
        }
        return HANDLE;
    }

    /** The arguments are JNA's {@code Function}, its address, its flags, and an array with the arguments of the call. */
    private Number invoke(Object[] call, ValueLayout result) throws Throwable {
        String name = (String) call[0].getClass().getMethod("getName").invoke(call[0]);
        find(name);
        if (!DetsimMode.inWorld()) {
            throw unsupported("a call of the C function [" + name + "] inside Detsim.escape");
        }
        var arguments = (Object[]) call[3];
        var numbers = new Number[arguments.length];
        for (int i = 0; i < numbers.length; i++) {
            numbers[i] = values.toNumber(arguments[i]);
        }
        boolean throwsLastError = ((int) call[2] & THROWS_LAST_ERROR) != 0;
        DetsimContinuation thread = JavaCalls.thread();
        thread.errno = throwsLastError ? 0 : thread.errno;
        Number returned = libc.isPure(name) ? callReal(name, numbers, result)
                : (Number) libc.call(name, Stream.of(numbers).mapToLong(Number::longValue).toArray());
        for (int i = 0; i < numbers.length; i++) {
            JnaValues.copyBack(arguments[i], numbers[i].longValue());
        }
        if (throwsLastError && thread.errno != 0) {
            Number text = callReal("strerror", new Number[] {(long) thread.errno}, ValueLayout.JAVA_LONG);
            U.throwException(values.lastError("[" + thread.errno + "] " + MemoryFunctions.text(text.longValue())));
        }
        return returned;
    }

    private static Number callReal(String name, Number[] arguments, ValueLayout result) throws Throwable {
        DetsimMode.enterReal();
        try {
            MemoryLayout[] layouts = Stream.of(arguments)
                    .map(number -> number instanceof Double ? ValueLayout.JAVA_DOUBLE
                            : number instanceof Float ? ValueLayout.JAVA_FLOAT : ValueLayout.JAVA_LONG)
                    .toArray(MemoryLayout[]::new);
            MethodHandle function =
                    DetsimNatives.foreign(DetsimNatives.address(name), FunctionDescriptor.of(result, layouts));
            return (Number) function.invokeWithArguments((Object[]) arguments);
        } finally {
            DetsimMode.exitReal();
        }
    }
}

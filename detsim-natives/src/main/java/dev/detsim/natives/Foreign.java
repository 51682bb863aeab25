package dev.detsim.natives;

import dev.detsim.core.vm.JniThread;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.Collections;
import jdk.internal.misc.Unsafe;

/** Real functions of the C library, for what loads simulated ones. */
final class Foreign {
    private static final Unsafe U = Unsafe.getUnsafe();
    /** Where the functions of a {@code JavaVM} have this one. */
    private static final int GET_ENV = 6 * Long.BYTES;
    private static final int JNI_VERSION = 0x00010008;

    private Foreign() {
    }

    /** Made when there is machine code. */
    private static final class Invoker {
        private static final MethodHandle HANDLE = function(MachineCode.invoker(), 4);
    }

    /** A function with so many arguments, all as wide as its result: 8 bytes. */
    static MethodHandle function(long address, int arguments) {
        MemoryLayout[] layouts = Collections.nCopies(arguments, ValueLayout.JAVA_LONG).toArray(MemoryLayout[]::new);
        return DetsimNatives.foreign(address, FunctionDescriptor.of(ValueLayout.JAVA_LONG, layouts));
    }

    /** Calls one by its name; to be used in real mode. */
    static long callReal(String name, long... arguments) {
        return callReal(DetsimNatives.address(name), arguments);
    }

    private static long callReal(long function, long... arguments) {
        try {
            return (long) function(function, arguments.length).asSpreader(long[].class, arguments.length)
                    .invokeExact(arguments);
        } catch (Throwable e) {
            throw new IllegalStateException("a call to the C library failed", e);
        }
    }

    /** The {@code JNIEnv *} of the calling system thread; in real mode. */
    static long jniEnvironment() {
        long result = U.allocateMemory(2 * Long.BYTES);
        callReal(JniThread.createdVms(), result, 1, result + Long.BYTES);
        long vm = U.getLong(result);
        callReal(U.getLong(U.getLong(vm) + GET_ENV), vm, result, JNI_VERSION);
        long environment = U.getLong(result);
        U.freeMemory(result);
        return environment;
    }

    /** The variables that the calling system thread has of a library with this number. */
    static long threadVariables(long module) {
        long request = U.allocateMemory(2 * Long.BYTES);
        U.putLong(request, module);
        U.putLong(request + Long.BYTES, 0);
        long address = callReal("__tls_get_addr", request);
        U.freeMemory(request);
        return address;
    }

    /** Calls a function of simulated code; 0 if that was left before its end. */
    static long invoke(long function, long first, long second, long third) throws Throwable {
        return (long) Invoker.HANDLE.invokeExact(function, first, second, third);
    }
}

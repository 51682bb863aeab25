package dev.detsim.natives;

import java.lang.foreign.MemorySegment;
import java.nio.Buffer;
import java.util.Optional;
import jdk.internal.misc.Unsafe;
import org.jspecify.annotations.Nullable;

/** Converts the arguments that JNA's Java code passes to its native code. This module is not compiled against JNA, so it uses reflection. */
final class JnaValues {
    private static final Unsafe U = Unsafe.getUnsafe();

    private final Class<?> jna;

    /** Takes JNA's class {@code Native}. */
    JnaValues(Class<?> jna) {
        this.jna = jna;
    }

    /** Returns a {@code Long}, {@code Float} or {@code Double}. An array is copied to native memory, which {@link #copyBack} frees. */
    Number toNumber(@Nullable Object argument) throws ReflectiveOperationException {
        return switch (argument) {
            case null -> 0L;
            case Float number -> number;
            case Double number -> number;
            case Number number -> number.longValue();
            case Character character -> (long) character;
            case Boolean flag -> flag ? 1L : 0L;
            case Buffer buffer when buffer.isDirect() -> MemorySegment.ofBuffer(buffer).address();
            default -> {
                Optional<MemorySegment> array = onHeap(argument);
                yield array.isPresent() ? copy(array.get()) : pointerOf(argument);
            }
        };
    }

    /** Lets an array see what the function has written. */
    static void copyBack(@Nullable Object argument, long copy) {
        onHeap(argument).ifPresent(array -> {
            if (!array.isReadOnly()) {
                JnaMemory.read(copy, array);
            }
            DetsimMemoryHooks.free(U, copy);
        });
    }

    /** Returns the address of a direct buffer's first element. */
    static long addressOf(Object buffer) {
        return MemorySegment.ofBuffer(((Buffer) buffer).duplicate().clear()).address();
    }

    /** Returns a {@code LastErrorException}. */
    Throwable lastError(String message) throws ReflectiveOperationException {
        return (Throwable) type("LastErrorException").getConstructor(String.class).newInstance(message);
    }

    private static long copy(MemorySegment array) {
        long copy = DetsimMemoryHooks.allocate(U, array.byteSize() + 1);
        JnaMemory.write(copy, array);
        return copy;
    }

    private long pointerOf(Object argument) throws ReflectiveOperationException {
        Class<?> pointer = type("Pointer");
        boolean isReference = type("Structure").isInstance(argument) && !type("Structure$ByValue").isInstance(argument);
        Object value = isReference ? type("Structure").getMethod("getPointer").invoke(argument) : argument;
        if (!pointer.isInstance(value)) {
            throw JnaNatives.unsupported("an argument of the type [" + argument.getClass().getName() + "]");
        }
        return (long) pointer.getMethod("nativeValue", pointer).invoke(null, value);
    }

    private Class<?> type(String name) throws ClassNotFoundException {
        return Class.forName("com.sun.jna." + name, false, jna.getClassLoader());
    }

    /** Returns the content of an array of primitives, or the remaining content of a buffer on the heap. */
    static Optional<MemorySegment> onHeap(@Nullable Object value) {
        return Optional.ofNullable(switch (value) {
            case byte[] array -> MemorySegment.ofArray(array);
            case short[] array -> MemorySegment.ofArray(array);
            case char[] array -> MemorySegment.ofArray(array);
            case int[] array -> MemorySegment.ofArray(array);
            case long[] array -> MemorySegment.ofArray(array);
            case float[] array -> MemorySegment.ofArray(array);
            case double[] array -> MemorySegment.ofArray(array);
            case Buffer buffer when !buffer.isDirect() -> MemorySegment.ofBuffer(buffer);
            case null, default -> null;
        });
    }
}

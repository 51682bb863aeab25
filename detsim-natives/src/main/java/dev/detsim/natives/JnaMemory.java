package dev.detsim.natives;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteOrder;
import java.util.Objects;
import jdk.internal.misc.Unsafe;
import org.jspecify.annotations.Nullable;

/** The native methods with which JNA's {@code Pointer} accesses memory. Their first arguments are the pointer, its address and an offset. */
final class JnaMemory {
    private static final Unsafe U = Unsafe.getUnsafe();

    private JnaMemory() {
    }

    /** Runs the native method with this name, and returns its boxed result. */
    static @Nullable Object access(String method, Object[] arguments) {
        if (arguments.length < 3 || !(arguments[1] instanceof Long base) || !(arguments[2] instanceof Long offset)) {
            throw JnaNatives.unsupported("JNA's method [" + method + "]");
        }
        long at = base + offset;
        return switch (method) {
            case "getByte" -> U.getByte(at);
            case "getShort" -> U.getShort(at);
            case "getChar" -> (char) U.getInt(at);
            case "getInt" -> U.getInt(at);
            case "getLong" -> U.getLong(at);
            case "getFloat" -> U.getFloat(at);
            case "getDouble" -> U.getDouble(at);
            case "getStringBytes" -> MemoryFunctions.bytes(at, Math.toIntExact(MemoryFunctions.length(at)));
            case "getDirectByteBuffer" ->
                segment(at, (long) arguments[3]).asByteBuffer().order(ByteOrder.nativeOrder());
            case "indexOf" -> indexOf(at, (byte) arguments[3]);
            default -> {
                change(method, at, arguments);
                yield null;
            }
        };
    }

    private static void change(String method, long at, Object[] arguments) {
        Object value = arguments[arguments.length - 1];
        switch (method) {
            case "setByte" -> U.putByte(at, (byte) value);
            case "setShort" -> U.putShort(at, (short) value);
            case "setChar" -> U.putInt(at, (char) value);
            case "setInt" -> U.putInt(at, (int) value);
            case "setLong", "setPointer" -> U.putLong(at, (long) value);
            case "setFloat" -> U.putFloat(at, (float) value);
            case "setDouble" -> U.putDouble(at, (double) value);
            case "setMemory" -> U.setMemory(at, (long) arguments[3], (byte) value);
            case "read" -> read(at, part(arguments[3], (int) arguments[4], (int) value));
            case "write" -> write(at, part(arguments[3], (int) arguments[4], (int) value));
            default -> throw JnaNatives.unsupported("JNA's method [" + method + "]");
        }
    }

    /** Copies from native memory. */
    static void read(long from, MemorySegment to) {
        to.copyFrom(segment(from, to.byteSize()));
    }

    /** Copies to native memory. */
    static void write(long to, MemorySegment from) {
        segment(to, from.byteSize()).copyFrom(from);
    }

    private static MemorySegment part(Object array, int index, int length) {
        if (array instanceof char[]) {
            throw JnaNatives.unsupported("an array of wide characters");
        }
        int elements = java.lang.reflect.Array.getLength(array);
        Objects.checkFromIndexSize(index, length, elements);
        MemorySegment whole = JnaValues.onHeap(array).orElseThrow();
        long size = whole.byteSize() / Math.max(1, elements);
        return whole.asSlice(index * size, length * size);
    }

    private static long indexOf(long at, byte value) {
        MemorySegment memory = segment(at, Long.MAX_VALUE);
        long index = 0;
        while (memory.get(ValueLayout.JAVA_BYTE, index) != value) {
            index++;
        }
        return index;
    }

    private static MemorySegment segment(long address, long bytes) {
        return DetsimNatives.segment(address, bytes);
    }
}

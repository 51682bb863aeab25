package dev.detsim.natives;

import java.nio.charset.StandardCharsets;
import jdk.internal.misc.Unsafe;

/**
 * The heap of C code. What a process has not freed is freed when it is gone. New memory is zero, so that it is the same in each run. Before a
 * block stand its beginning in the real heap, its size, and a mark.
 */
final class MemoryFunctions {
    private static final Unsafe U = Unsafe.getUnsafe();
    private static final int LONGEST_TEXT = 1 << 16;
    private static final int HEADER = 32;
    private static final int ALIGNMENT = 16;
    /** Real functions of the C library return some blocks without it. */
    private static final long MARK = 0x64657473696d6d65L;

    private MemoryFunctions() {
    }

    static long malloc(long size) {
        return alignedAlloc(ALIGNMENT, size);
    }

    static long alignedAlloc(long alignment, long size) {
        long start = DetsimMemoryHooks.allocate(U, HEADER + alignment + size);
        long address = start + HEADER + alignment - 1 & -alignment;
        U.putLong(address - 24, start);
        U.putLong(address - 16, size);
        U.putLong(address - 8, MARK);
        U.setMemory(address, size, (byte) 0);
        return address;
    }

    static int posixMemalign(long result, long alignment, long size) {
        U.putLong(result, alignedAlloc(alignment, size));
        return 0;
    }

    static long mallocUsableSize(long address) {
        return address == 0 ? 0 : U.getLong(address - 16);
    }

    static long calloc(long count, long size) {
        return malloc(Math.multiplyExact(count, size));
    }

    static long realloc(long address, long size) {
        long moved = malloc(size);
        if (address != 0) {
            U.copyMemory(address, moved, Math.min(size, mallocUsableSize(address)));
            free(address);
        }
        return moved;
    }

    static int free(long address) {
        if (address != 0 && U.getLong(address - 8) == MARK) {
            U.putLong(address - 8, 0);
            DetsimMemoryHooks.free(U, U.getLong(address - 24));
        }
        return 0;
    }

    /** A node has no swap space, so all its memory is locked already. */
    static int mlock(long address, long length) {
        return 0;
    }

    static int munlock(long address, long length) {
        return 0;
    }

    static int mlockall(int flags) {
        return 0;
    }

    static int munlockall() {
        return 0;
    }

    static long strdup(long text) {
        long size = length(text) + 1;
        long address = malloc(size);
        U.copyMemory(text, address, size);
        return address;
    }

    /** How many bytes a text of C code has. */
    static long length(long text) {
        long length = 0;
        while (U.getByte(text + length) != 0) {
            length++;
        }
        return length;
    }

    /** A text in memory that is not freed with a world. */
    static long keep(String text) {
        byte[] bytes = (text + "\0").getBytes(StandardCharsets.UTF_8);
        long address = U.allocateMemory(bytes.length);
        put(bytes, bytes.length, address);
        return address;
    }

    /** A new block with a text. */
    static long copy(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        long address = malloc(bytes.length + 1L);
        put(bytes, bytes.length, address);
        return address;
    }

    /** A text that C code has. */
    static String text(long address) {
        int length = 0;
        while (length < LONGEST_TEXT && U.getByte(address + length) != 0) {
            length++;
        }
        return new String(bytes(address, length), StandardCharsets.UTF_8);
    }

    static byte[] bytes(long address, int length) {
        byte[] bytes = new byte[length];
        get(address, bytes);
        return bytes;
    }

    static void get(long address, byte[] to) {
        U.copyMemory(null, address, to, Unsafe.ARRAY_BYTE_BASE_OFFSET, to.length);
    }

    static void put(byte[] bytes, int length, long address) {
        U.copyMemory(bytes, Unsafe.ARRAY_BYTE_BASE_OFFSET, null, address, length);
    }

    /** Puts a text into a buffer of C code, if that has room for it and for the 0 behind it. */
    static boolean putText(String text, long address, long room) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (bytes.length >= room) {
            return false;
        }
        put(bytes, bytes.length, address);
        U.putByte(address + bytes.length, (byte) 0);
        return true;
    }
}

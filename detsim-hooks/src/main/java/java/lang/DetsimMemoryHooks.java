package java.lang;

import dev.detsim.hooks.Nullable;
import java.nio.Buffer;
import jdk.internal.foreign.MemorySessionImpl;
import jdk.internal.misc.Unsafe;
import jdk.internal.misc.VM;

/**
 * The hooks of native memory. What a process has got from {@code Unsafe} or an {@code Arena}, and has not freed, is freed when it is gone.
 *
 * <p>Programs align their buffers, and take other branches if an address happens to be aligned. A block from {@code Unsafe} and a direct
 * buffer therefore start 16 bytes after a boundary, as a large block from glibc does.
 */
public final class DetsimMemoryHooks {
    /** The records of native memory; null before the first world. Set by the core. */
    public static volatile Books books;

    private static final Unsafe U = Unsafe.getUnsafe();
    private static final long ADDRESS_OF_BUFFER = U.objectFieldOffset(Buffer.class, "address");
    private static final long PAGE = 4096;
    private static final long MALLOC_ALIGNMENT = 16;
    private static final long MAX_EVENT_BYTES = 16;

    private DetsimMemoryHooks() {
    }

    /**
     * A block of a process.
     *
     * @param start   what {@code malloc} has returned
     * @param address what the program has got
     */
    public record Block(long start, long address, long bytes) {
    }

    /** Which memory belongs to a world. May be called by any thread. */
    public interface Books {
        /** A block was allocated in the world. {@code scope} is that of its arena if that can be closed, which frees the block. */
        void allocated(DetsimWorld world, Block block, @Nullable Object scope);

        /** Forgets and returns the block with this address; null if no process has it. */
        @Nullable
        Block remove(long address);
    }

    /** Returns the caller's world, unless the caller allocates for all worlds. */
    private static @Nullable DetsimWorld owner() {
        DetsimWorld world = DetsimWorld.current();
        return world == null || world.runtime.isInSharedInitializer() ? null : world;
    }

    /** Returns the boundary for a block, which is also the room that it needs for moving. A program cannot align to more than its size. */
    private static long boundary(long bytes) {
        return bytes < 2 * MALLOC_ALIGNMENT || bytes > Long.MAX_VALUE / 2 ? 0
                : Math.min(PAGE, Long.highestOneBit(bytes));
    }

    private static long moved(long start, long bytes) {
        return boundary(bytes) == 0 ? start : start + ((MALLOC_ALIGNMENT - start) & (boundary(bytes) - 1));
    }

    /** {@code Unsafe.allocateMemory}. */
    public static long allocate(Unsafe unsafe, long bytes) {
        DetsimWorld world = owner();
        if (world == null || bytes <= 0) {
            return unsafe.allocateMemory(bytes);
        }
        long start = unsafe.allocateMemory(bytes + boundary(bytes));
        var block = new Block(start, moved(start, bytes), bytes);
        books.allocated(world, block, null);
        return block.address;
    }

    /** {@code Unsafe.reallocateMemory}. A block that no process has allocated stays without an owner. */
    public static long reallocate(Unsafe unsafe, long address, long bytes) {
        if (address == 0) {
            return allocate(unsafe, bytes);
        }
        Block old = bytes < 0 ? null : remove(address);
        if (old == null) {
            return unsafe.reallocateMemory(address, bytes);
        }
        long moved = allocate(unsafe, bytes);
        unsafe.copyMemory(address, moved, Math.min(bytes, old.bytes));
        unsafe.freeMemory(old.start);
        return moved;
    }

    /** {@code Unsafe.freeMemory}. */
    public static void free(Unsafe unsafe, long address) {
        Block block = remove(address);
        unsafe.freeMemory(block == null ? address : block.start);
    }

    /** {@code EPoll.allocatePollArray} for a selector, which a killed process never closes. */
    public static long allocateEvents(int count) {
        return allocate(U, Math.max(PAGE, count * MAX_EVENT_BYTES));
    }

    /** {@code EPoll.freePollArray}. A selector can be closed after its world has freed the block, which its alignment identifies. */
    public static void freeEvents(long address) {
        if (address % PAGE != MALLOC_ALIGNMENT) {
            U.freeMemory(address);
        } else if (DetsimMode.inWorld() && remove(address) instanceof Block block) {
            U.freeMemory(block.start);
        }
    }

    private static @Nullable Block remove(long address) {
        Books known = books;
        return known == null || address == 0 ? null : known.remove(address);
    }

    /** Head of an allocation in an arena. The garbage collector frees the memory of an automatic one. */
    public static void beforeAllocating(long bytes, long alignment, MemorySessionImpl scope, boolean isAutomatic,
            boolean clears) {
        if (DetsimCarrier.running() instanceof DetsimContinuation thread) {
            thread.arena = isAutomatic ? null : scope;
        }
    }

    /** {@code Unsafe.allocateMemory} in such an allocation. */
    public static long allocateInArena(Unsafe unsafe, long bytes) {
        long address = unsafe.allocateMemory(bytes);
        DetsimWorld world = owner();
        if (world != null && DetsimCarrier.running() instanceof DetsimContinuation thread && thread.arena != null) {
            books.allocated(world, new Block(address, address, bytes),
                    thread.arena.isCloseable() ? thread.arena : null);
            thread.arena = null;
        }
        return address;
    }

    /** {@code Unsafe.allocateMemory} for a direct buffer, which clears all but the added room. */
    public static long allocateBuffer(Unsafe unsafe, long bytes) {
        long room = movesBuffers() ? boundary(bytes) : 0;
        long start = unsafe.allocateMemory(bytes + room);
        unsafe.setMemory(start + bytes, room, (byte) 0);
        return start;
    }

    /** Before the constructor of such a buffer returns. Its cleaner still has the start of the block. */
    public static void moveBuffer(Object buffer, int capacity) {
        if (movesBuffers()) {
            U.putLong(buffer, ADDRESS_OF_BUFFER, moved(U.getLong(buffer, ADDRESS_OF_BUFFER), capacity));
        }
    }

    /** After code outside the JDK has called the constructor of a weak, soft or phantom reference. */
    public static void createdReference() {
        DetsimWorld world = DetsimWorld.current();
        if (world != null) {
            world.runtime.keepLastReference();
        }
    }

    private static boolean movesBuffers() {
        return DetsimMode.inWorld() && !VM.isDirectMemoryPageAligned();
    }
}

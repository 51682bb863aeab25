package dev.detsim.core.run;

import java.lang.DetsimMemoryHooks.Block;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import jdk.internal.misc.Unsafe;
import org.jspecify.annotations.Nullable;

/**
 * The native memory that simulated processes have allocated and not freed. Another process may still have the address of a dead
 * process's block, so its addresses stay valid as long as that is cheap: a large block only loses its pages.
 */
final class NativeMemory implements DetsimMemoryHooks.Books {
    private static final Unsafe U = Unsafe.getUnsafe();
    private static final NativeMemory BOOKS = new NativeMemory();
    /** Minimum size of a block that consists mostly of whole pages. */
    private static final long LARGE_BYTES = 64 << 10;
    /** Maximum total size of the smaller blocks that the dead processes of a world keep. */
    private static final long MAX_DEAD_BYTES = 16 << 20;
    /** What {@code malloc} and this class need for each block. */
    private static final long OVERHEAD_BYTES = 128;

    private final Map<Long, Owned> blocks = new ConcurrentHashMap<>();

    /** {@code scope} is that of an arena that could still be closed, which would free the block a second time. */
    private record Owned(Heap heap, Block block, @Nullable WeakReference<Object> scope) {
        boolean canBeFreed() {
            return heap.isDead && (scope == null || scope.refersTo(null));
        }
    }

    /** Stands for a process, without keeping it reachable. */
    private static final class Heap {
        /** Null once the world has ended. */
        private volatile @Nullable DetsimWorld world;
        private volatile boolean isDead;

        Heap(DetsimWorld world) {
            this.world = world;
        }
    }

    private NativeMemory() {
    }

    /** From now on the books are kept. */
    static void keepBooks() {
        DetsimMemoryHooks.books = BOOKS;
    }

    @Override
    public void allocated(DetsimWorld world, Block block, @Nullable Object scope) {
        DetsimProcess process = world.process();
        if (process.nativeHeap == null) {
            var heap = new Heap(world);
            process.nativeHeap = heap;
            process.whenGone(() -> release(heap, world));
        }
        blocks.put(block.address(), new Owned((Heap) process.nativeHeap, block, scope == null ? null : weakly(scope)));
    }

    /** A reference that is created in a world would keep its referent alive. */
    private static WeakReference<Object> weakly(Object scope) {
        DetsimMode.enterReal();
        try {
            return new WeakReference<>(scope);
        } finally {
            DetsimMode.exitReal();
        }
    }

    @Override
    public @Nullable Block remove(long address) {
        Owned owned = blocks.remove(address);
        return owned == null ? null : owned.block;
    }

    private void release(Heap heap, DetsimWorld world) {
        heap.isDead = true;
        discard(owned -> owned.heap == heap);
        Predicate<Owned> isSmallAndDead =
                owned -> owned.heap.world == world && owned.heap.isDead && owned.block.bytes() < LARGE_BYTES;
        if (blocks.values().stream().filter(isSmallAndDead).mapToLong(owned -> owned.block.bytes() + OVERHEAD_BYTES)
                .sum() > MAX_DEAD_BYTES) {
            free(isSmallAndDead);
        }
    }

    /** Frees what is left of a world none of whose threads is left, and of earlier worlds whose arenas have become unreachable. */
    static void free(DetsimWorld world) {
        BOOKS.discard(owned -> owned.heap.world == world && owned.scope != null);
        for (Owned owned : BOOKS.blocks.values()) {
            if (owned.heap.world == world) {
                owned.heap.isDead = true;
                owned.heap.world = null;
            }
        }
        BOOKS.free(owned -> owned.heap.world == null);
    }

    private void discard(Predicate<Owned> isDiscarded) {
        blocks.forEach((address, owned) -> {
            if (owned.block.bytes() >= LARGE_BYTES && isDiscarded.test(owned)) {
                DetsimPages.discard(address, owned.block.bytes());
            }
        });
    }

    private void free(Predicate<Owned> isFreed) {
        blocks.forEach((address, owned) -> {
            if (owned.canBeFreed() && isFreed.test(owned) && blocks.remove(address, owned)) {
                U.freeMemory(owned.block.start());
            }
        });
    }
}

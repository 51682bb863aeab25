package dev.detsim.fs.jdk;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;

/**
 * Tells which pages of a range of anonymous memory were ever accessed. The others have only zeros, and reading them to find that out would
 * cost a page fault each. The answer comes from Linux's {@code /proc/self/pagemap}. Without that file, all pages count as touched.
 */
final class TouchedPages {
    private static final int PAGE_BITS = 12;
    private static final int PAGE = 1 << PAGE_BITS;
    /** Fewer pages are faster to read than to look up. */
    private static final int FEW_PAGES = 32;
    /** The bits of an entry for a page that is in memory, or in swap space. */
    private static final long PRESENT_OR_SWAPPED = 3L << 62;
    private static final TouchedPages ALL = new TouchedPages(0, LongBuffer.allocate(0));

    private final long firstPage;
    private final LongBuffer entries;

    private TouchedPages(long firstPage, LongBuffer entries) {
        this.firstPage = firstPage;
        this.entries = entries;
    }

    /** Looks at a range of a mapped file's memory. */
    static TouchedPages of(DetsimMappedMemory memory, long position, long length) {
        if (length < FEW_PAGES * PAGE) {
            return ALL;
        }
        DetsimMode.enterReal();
        try {
            return Kernel.TELLS ? read(memory.address() + position, length) : ALL;
        } finally {
            DetsimMode.exitReal();
        }
    }

    private static TouchedPages read(long address, long length) {
        long first = address / PAGE;
        var bytes = new byte[Math.toIntExact((Math.ceilDiv(address + length, PAGE) - first) * Long.BYTES)];
        try (var map = new RandomAccessFile("/proc/self/pagemap", "r")) {
            map.seek(first * Long.BYTES);
            map.readFully(bytes);
            return new TouchedPages(first, ByteBuffer.wrap(bytes).order(ByteOrder.nativeOrder()).asLongBuffer());
        } catch (IOException unavailable) {
            return ALL;
        }
    }

    /** Returns whether the page with this address may have been accessed. */
    boolean contains(long address) {
        long index = (address >>> PAGE_BITS) - firstPage;
        return index >= entries.limit() || (entries.get((int) index) & PRESENT_OR_SWAPPED) != 0;
    }

    /** An emulated kernel may report no page as present, and a kernel with larger pages numbers them differently. */
    private static final class Kernel {
        static final boolean TELLS = probe();

        private static boolean probe() {
            var memory = DetsimMappedMemory.take(PAGE);
            try {
                memory.write(0, new byte[] {1}, 1);
                boolean seesWrite = read(memory.address(), PAGE).contains(memory.address());
                memory.clear();
                return seesWrite && !read(memory.address(), PAGE).contains(memory.address());
            } finally {
                memory.release();
            }
        }
    }
}

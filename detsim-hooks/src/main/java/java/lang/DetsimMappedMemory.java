package java.lang;

import jdk.internal.misc.Unsafe;
import jdk.internal.util.ArraysSupport;

/**
 * Native memory that stands for a mapped file of a world. Its pages return to the operating system, but its addresses are kept for
 * the next mapping: the JDK unmaps when the garbage collector comes, and would hit whoever had got the same address by then.
 */
public final class DetsimMappedMemory {
    private static final Unsafe U = Unsafe.getUnsafe();
    private static final long PAGE = 4096;
    /** Address space, of which only what is touched becomes memory. */
    private static final long LEAST = 1L << 26;
    private static final byte[] ZEROS = new byte[(int) PAGE];
    private static volatile DetsimMappedMemory all;
    /** The number of mapped files that are shorter than they were. While it is 0, an access needs no check. */
    static int truncated;
    private final DetsimMappedMemory next;
    private final long address;
    private final long capacity;
    private boolean taken = true;
    /** The size of the file, rounded up to pages, and the largest that it has had. */
    private long end;
    private long largestEnd;

    private DetsimMappedMemory(long capacity) {
        this.capacity = capacity;
        address = (U.allocateMemory(capacity + PAGE) + PAGE - 1) & -PAGE;
        next = all;
        all = this;
    }

    /** Memory for {@code size} bytes, and mostly for many more, which has any content. */
    public static synchronized DetsimMappedMemory take(long size) {
        for (DetsimMappedMemory m = all; m != null; m = m.next) {
            if (!m.taken && m.capacity >= size) {
                m.taken = true;
                return m;
            }
        }
        return new DetsimMappedMemory(capacityFor(size));
    }

    /** Returns the number of bytes that the memory for {@code size} bytes has at least. */
    public static long capacityFor(long size) {
        return Math.max(LEAST, (size + PAGE - 1) & -PAGE);
    }

    /** Frees its pages, after its last mapping is gone. */
    public void clear() {
        DetsimPages.discard(address, capacity);
        DetsimMode.enterReal();
        try {
            synchronized (DetsimMappedMemory.class) {
                truncated -= end < largestEnd ? 1 : 0;
                end = 0;
                largestEnd = 0;
            }
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Another world may have it: no thread that could touch it is left. */
    public void release() {
        clear();
        synchronized (DetsimMappedMemory.class) {
            taken = false;
        }
    }

    /** Notes the size of the file. */
    public void resized(long size) {
        long newEnd = (size + PAGE - 1) & -PAGE;
        if (newEnd != end) {
            DetsimMode.enterReal();
            try {
                synchronized (DetsimMappedMemory.class) {
                    truncated += (newEnd < largestEnd ? 1 : 0) - (end < largestEnd ? 1 : 0);
                    end = newEnd;
                    largestEnd = Math.max(largestEnd, end);
                }
            } finally {
                DetsimMode.exitReal();
            }
        }
    }

    /** Throws what the JVM makes of a SIGBUS if an address is in a page that was cut off its file. */
    static void checkNotTruncated(long at) {
        for (DetsimMappedMemory m = all; m != null; m = m.next) {
            if (at >= m.address + m.end && at < m.address + Math.min(m.largestEnd, m.capacity)) {
                throw new InternalError("a fault occurred in an unsafe memory access operation");
            }
        }
    }

    /** Guard: whether an address is in such memory, of whatever world. */
    public static boolean contains(long address) {
        for (DetsimMappedMemory m = all; m != null; m = m.next) {
            if (m.holds(address)) {
                return true;
            }
        }
        return false;
    }

    /** Whether an address is in this memory. */
    public boolean holds(long at) {
        return at >= address && at < address + capacity;
    }

    /** Where it begins, at the border of a page. */
    public long address() {
        return address;
    }

    /** How many bytes it has. */
    public long capacity() {
        return capacity;
    }

    /** Returns whether the page that contains this position has only zeros. Does not copy the page. */
    public boolean isZeroPage(long position) {
        // The result is the complement of the number of trailing bytes that were not compared, if all others are equal.
        return ArraysSupport.vectorizedMismatch(null, address + (position & -PAGE), ZEROS,
                Unsafe.ARRAY_BYTE_BASE_OFFSET, ZEROS.length, 0) == ~0;
    }

    /** Copies bytes from {@code position} on. */
    public void read(long position, byte[] to, int length) {
        U.copyMemory(null, address + position, to, Unsafe.ARRAY_BYTE_BASE_OFFSET, length);
    }

    /** Puts bytes from {@code position} on. */
    public void write(long position, byte[] from, int length) {
        U.copyMemory(from, Unsafe.ARRAY_BYTE_BASE_OFFSET, null, address + position, length);
    }
}

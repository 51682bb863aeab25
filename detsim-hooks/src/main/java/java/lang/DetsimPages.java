package java.lang;

import java.lang.invoke.MethodHandle;
import jdk.internal.misc.Unsafe;

/** Returns native memory to the operating system, but keeps its addresses valid: a late access must not crash the JVM. */
public final class DetsimPages {
    private static final Unsafe U = Unsafe.getUnsafe();
    /** {@code madvise(2)} with {@code MADV_DONTNEED}. */
    private static final MethodHandle DISCARD = DetsimMembers.method("java.nio.MappedMemoryUtils", "unload0", "(JJ)V");

    private DetsimPages() {
    }

    /** Discards the content of a block from {@code malloc}. On Linux, the block has only zeros afterwards. */
    public static void discard(long address, long bytes) {
        long page = U.pageSize();
        long first = Math.min((address + page - 1) & -page, address + bytes);
        long end = Math.max((address + bytes) & -page, first);
        DetsimMode.enterReal();
        try {
            U.setMemory(address, first - address, (byte) 0);
            U.setMemory(end, address + bytes - end, (byte) 0);
            if (end > first) {
                DISCARD.invokeExact(first, end - first);
            }
        } catch (Throwable e) {
            throw new InternalError("cannot discard " + bytes + " bytes of native memory", e);
        } finally {
            DetsimMode.exitReal();
        }
    }
}

package dev.detsim.natives;

import jdk.internal.misc.Unsafe;

/** The variable {@code errno} of C code in worlds. One is enough: it is read before another thread could run. */
final class NativeErrno {
    private static final Unsafe U = Unsafe.getUnsafe();
    /** Where it is. */
    static final long ADDRESS = U.allocateMemory(Integer.BYTES);

    private NativeErrno() {
    }

    /** Sets it; -1, which functions return that fail. */
    static int fail(int errno) {
        DetsimContinuation thread = JavaCalls.caller();
        if (thread != null) {
            thread.errno = errno;
        } else {
            U.putInt(ADDRESS, errno);
        }
        return -1;
    }

    /** What a function returns whose call of the system had this result: a negative one is a negated errno. */
    static long result(long result) {
        return result < 0 ? fail((int) -result) : result;
    }
}

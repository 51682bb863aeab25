package dev.detsim.natives;

import jdk.internal.misc.Unsafe;

/**
 * Mutexes of POSIX threads, which are locks of the world. All are recursive. The first four bytes of a {@code pthread_mutex_t} are the
 * number of the thread that has it, the next four how often.
 */
final class MutexFunctions {
    private static final Unsafe U = Unsafe.getUnsafe();
    private static final int EBUSY = 16;

    private MutexFunctions() {
    }

    static int pthreadMutexInit(long mutex, long attributes) {
        U.putLong(mutex, 0);
        return 0;
    }

    static int pthreadMutexDestroy(long mutex) {
        return 0;
    }

    /** Of a mutex in a file, whose owner was killed: a lock of the file shows that. */
    static int pthreadMutexConsistent(long mutex) {
        return 0;
    }

    static int pthreadMutexLock(long mutex) {
        while (pthreadMutexTrylock(mutex) != 0) {
            NativeProcess.current().waiters.add(mutex).await();
        }
        return 0;
    }

    static int pthreadMutexTrylock(long mutex) {
        int owner = U.getInt(mutex);
        int self = (int) ThreadFunctions.pthreadSelf();
        if (owner != 0 && owner != self) {
            return EBUSY;
        }
        U.putInt(mutex, self);
        U.putInt(mutex + Integer.BYTES, U.getInt(mutex + Integer.BYTES) + 1);
        return 0;
    }

    static int pthreadMutexUnlock(long mutex) {
        int depth = U.getInt(mutex + Integer.BYTES) - 1;
        U.putInt(mutex + Integer.BYTES, depth);
        if (depth == 0) {
            U.putInt(mutex, 0);
            NativeProcess.current().waiters.wake(mutex, 1);
        }
        return 0;
    }

    // A pthread_rwlock_t: how many read, and the number of the thread that writes.

    static int pthreadRwlockInit(long lock, long attributes) {
        U.putLong(lock, 0);
        return 0;
    }

    static int pthreadRwlockDestroy(long lock) {
        return 0;
    }

    static int pthreadRwlockRdlock(long lock) {
        while (U.getInt(lock + Integer.BYTES) != 0) {
            NativeProcess.current().waiters.add(lock).await();
        }
        U.putInt(lock, U.getInt(lock) + 1);
        return 0;
    }

    static int pthreadRwlockWrlock(long lock) {
        while (U.getLong(lock) != 0) {
            NativeProcess.current().waiters.add(lock).await();
        }
        U.putInt(lock + Integer.BYTES, (int) ThreadFunctions.pthreadSelf());
        return 0;
    }

    static int pthreadRwlockUnlock(long lock) {
        if (U.getInt(lock + Integer.BYTES) != 0) {
            U.putInt(lock + Integer.BYTES, 0);
        } else {
            U.putInt(lock, U.getInt(lock) - 1);
        }
        if (U.getLong(lock) == 0) {
            NativeProcess.current().waiters.wake(lock, Integer.MAX_VALUE);
        }
        return 0;
    }
}

package dev.detsim.natives;

import jdk.internal.misc.Unsafe;

/**
 * Mutexes and read-write locks of POSIX threads. The first four bytes of a {@code pthread_mutex_t} are the number of the thread that holds
 * it, and the next four count how often. Its type is where glibc's static initializers put it.
 */
final class MutexFunctions {
    private static final Unsafe U = Unsafe.getUnsafe();
    private static final int EPERM = 1;
    private static final int EBUSY = 16;
    private static final int EDEADLK = 35;
    private static final int EOWNERDEAD = 130;
    private static final int TYPE = 16;
    // Types of mutexes, and the bits of a pthread_mutexattr_t.
    private static final int RECURSIVE = 1;
    private static final int ERROR_CHECK = 2;
    private static final int TYPE_BITS = 3;
    private static final int ROBUST = 0x4000_0000;

    private MutexFunctions() {
    }

    static int pthreadMutexInit(long mutex, long attributes) {
        int bits = attributes == 0 ? 0 : U.getInt(attributes);
        U.putLong(mutex, 0);
        U.putInt(mutex + TYPE, bits & TYPE_BITS);
        if (SharedMutexes.includes(mutex)) {
            SharedMutexes.current().initialize(mutex, (bits & ROBUST) != 0);
        }
        return 0;
    }

    static int pthreadMutexDestroy(long mutex) {
        return 0;
    }

    /** A mutex whose owner has died is usable again at once, so there is nothing to repair. */
    static int pthreadMutexConsistent(long mutex) {
        return 0;
    }

    static int pthreadMutexLock(long mutex) {
        if (type(mutex) == ERROR_CHECK && isHeldByCaller(mutex)) {
            return EDEADLK;
        }
        int result = pthreadMutexTrylock(mutex);
        for (; result == EBUSY; result = pthreadMutexTrylock(mutex)) {
            if (SharedMutexes.includes(mutex)) {
                SharedMutexes.current().await(mutex);
            } else {
                NativeProcess.current().waiters.add(mutex).await();
            }
        }
        return result;
    }

    static int pthreadMutexTrylock(long mutex) {
        boolean isShared = SharedMutexes.includes(mutex);
        boolean isAbandoned = U.getInt(mutex) != 0 && isShared && SharedMutexes.current().isAbandoned(mutex);
        if (isAbandoned) {
            U.putLong(mutex, 0);
        }
        if (U.getInt(mutex) != 0 && !(type(mutex) == RECURSIVE && isHeldByCaller(mutex))) {
            return EBUSY;
        }
        U.putInt(mutex, (int) ThreadFunctions.pthreadSelf());
        U.putInt(mutex + Integer.BYTES, U.getInt(mutex + Integer.BYTES) + 1);
        if (isShared) {
            SharedMutexes.current().locked(mutex);
        }
        return isAbandoned ? EOWNERDEAD : 0;
    }

    static int pthreadMutexUnlock(long mutex) {
        if (U.getInt(mutex) == 0 || (type(mutex) != 0 && !isHeldByCaller(mutex))) {
            return EPERM;
        }
        int depth = U.getInt(mutex + Integer.BYTES) - 1;
        U.putInt(mutex + Integer.BYTES, depth);
        if (depth == 0) {
            U.putInt(mutex, 0);
            Waiters.at(mutex).wake(mutex, 1);
        }
        return 0;
    }

    private static int type(long mutex) {
        return U.getInt(mutex + TYPE) & TYPE_BITS;
    }

    private static boolean isHeldByCaller(long mutex) {
        return U.getInt(mutex) == (int) ThreadFunctions.pthreadSelf()
                && (!SharedMutexes.includes(mutex) || SharedMutexes.current().isOfCallingProcess(mutex));
    }

    // A pthread_rwlock_t: how many read, and the number of the thread that writes.

    static int pthreadRwlockInit(long lock, long attributes) {
        if (SharedMutexes.includes(lock)) {
            return SystemFunctions.unknown("pthread_rwlock_init in a mapped file");
        }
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

    static int pthreadRwlockTryrdlock(long lock) {
        return U.getInt(lock + Integer.BYTES) != 0 ? EBUSY : pthreadRwlockRdlock(lock);
    }

    static int pthreadRwlockTrywrlock(long lock) {
        return U.getLong(lock) != 0 ? EBUSY : pthreadRwlockWrlock(lock);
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

package java.lang;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.AbstractQueuedLongSynchronizer;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;

/**
 * The reentrant locks and write locks that a thread holds. A kill can hit a thread where no handler unlocks them, such as in the middle of
 * a {@code finally} block, so they are released when the thread ends.
 */
final class DetsimOwnedLocks {
    private Object[] locks = new Object[2];
    private int size;

    /** Ignores other synchronizers, because only their authors know how to release them. */
    void add(Object lock) {
        if (DetsimLockQueue.isLock(lock) || DetsimForeignLocks.READ_WRITE_LOCK.isInstance(lock)) {
            if (size == locks.length) {
                Object[] larger = new Object[2 * size];
                System.arraycopy(locks, 0, larger, 0, size);
                locks = larger;
            }
            locks[size++] = lock;
            DetsimObserverHooks.acquired(true, lock, "lock");
        }
    }

    void remove(Object lock) {
        for (int i = size - 1; i >= 0; i--) {
            if (locks[i] == lock) {
                locks[i] = locks[--size];
                locks[size] = null;
                DetsimObserverHooks.releases(lock);
                return;
            }
        }
    }

    List<Object> list() {
        return List.of(Arrays.copyOf(locks, size));
    }

    /** Releases all holds of all locks. Call on the owner's thread. */
    void releaseAll(Thread owner) {
        while (size > 0) {
            Object lock = locks[size - 1];
            if (DetsimLockQueue.owner(lock) != owner) {
                remove(lock);
            } else if (lock instanceof AbstractQueuedSynchronizer queue) {
                queue.release(1);
            } else {
                ((AbstractQueuedLongSynchronizer) lock).release(1);
            }
        }
    }
}

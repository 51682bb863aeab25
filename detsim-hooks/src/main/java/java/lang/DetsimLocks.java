package java.lang;

import java.util.Arrays;

/**
 * The locks that a process uses in place of objects that all processes share: class objects and constants. Only the
 * process's own code uses the table, one thread at a time.
 */
public final class DetsimLocks {
    private Object[] keys = new Object[16];
    private Object[] values = new Object[16];
    private final DetsimHolderTable process;
    private int size;

    DetsimLocks(DetsimHolderTable process) {
        this.process = process;
    }

    /** The lock to take where the code locks {@code monitor}. */
    public static Object of(Object monitor) {
        if (!isShared(monitor)) {
            return monitor;
        }
        DetsimHolderTable process = DetsimHolderTable.current();
        return process == DetsimHolderTable.OUTSIDE ? monitor : process.locks.lock(monitor);
    }

    private static boolean isShared(Object monitor) {
        return monitor instanceof Class || monitor instanceof String || monitor instanceof Integer
                || monitor instanceof Long || monitor instanceof Boolean || monitor instanceof Character
                || monitor instanceof Short || monitor instanceof Byte;
    }

    /** {@code Object.wait(long)}. */
    public static void wait(Object monitor, long millis) throws InterruptedException {
        of(monitor).wait(millis);
    }

    /** {@code Object.wait(long, int)}. */
    public static void wait(Object monitor, long millis, int nanos) throws InterruptedException {
        of(monitor).wait(millis, nanos);
    }

    /** This process's lock for a shared object. */
    Object lock(Object monitor) {
        if (size * 2 >= keys.length) {
            grow();
        }
        int slot = slot(keys, monitor);
        if (keys[slot] == null) {
            keys[slot] = monitor;
            values[slot] = process.newLock(monitor);
            size++;
        }
        return values[slot];
    }

    /** Forgets all locks. */
    void clear() {
        Arrays.fill(keys, null);
        Arrays.fill(values, null);
        size = 0;
    }

    private void grow() {
        Object[] moreKeys = new Object[keys.length * 2];
        Object[] moreValues = new Object[keys.length * 2];
        for (int i = 0; i < keys.length; i++) {
            if (keys[i] != null) {
                int slot = slot(moreKeys, keys[i]);
                moreKeys[slot] = keys[i];
                moreValues[slot] = values[i];
            }
        }
        keys = moreKeys;
        values = moreValues;
    }

    private static int slot(Object[] keys, Object monitor) {
        int i = hash(monitor) * 0x9E3779B9 >>> 8;
        while (true) {
            i &= keys.length - 1;
            if (keys[i] == null || keys[i] == monitor) {
                return i;
            }
            i++;
        }
    }

    /** The hash of a shared object by its content: the process must not give it an identity hash. */
    private static int hash(Object monitor) {
        return monitor instanceof Class<?> c ? c.getName().hashCode() : monitor.hashCode();
    }
}

package java.lang;

import java.lang.ref.WeakReference;

/**
 * A set of classes, for hooks, which may use no collection. It is read without a lock. A class that gets lost in a race
 * is looked up and added again. The set forgets everything when it is half full: otherwise classes would never be
 * unloaded.
 */
final class DetsimClassSet {
    private static final int LENGTH = 1 << 13;
    /** Has a weak reference for a class whose loader a process has created, and else the class. */
    private Object[] table = new Object[LENGTH];
    private int size;

    boolean has(Class<?> c) {
        Object[] known = table;
        for (int i = DetsimHashes.bits(c);; i++) {
            Object other = known[i & LENGTH - 1];
            if (other == c || other instanceof WeakReference<?> weak && weak.get() == c) {
                return true;
            }
            if (other == null) {
                return false;
            }
        }
    }

    /** To be called in real mode. */
    synchronized void add(Class<?> c) {
        if (++size > LENGTH / 2) {
            table = new Object[LENGTH];
            size = 1;
        }
        int i = DetsimHashes.bits(c);
        while (table[i & LENGTH - 1] != null) {
            i++;
        }
        table[i & LENGTH - 1] = DetsimLoaders.isUnloadable(c) ? new WeakReference<>(c) : c;
    }
}

package java.lang;

import jdk.internal.misc.Unsafe;

/**
 * The prototypes of holders, by class: an open-addressed table, since a hook may not use a map. It remembers classes
 * without a holder, too. It is read without a lock, and written under one that is taken in real mode.
 */
final class DetsimHolders {
    /** A loader that a process has made has its own table, so that its classes can be unloaded. */
    private static final DetsimHolders SHARED = new DetsimHolders(1 << 10);
    private volatile Entry[] table;
    private int size;

    /** Creates a table whose capacity is a power of two. */
    DetsimHolders(int capacity) {
        table = new Entry[capacity];
    }

    private static DetsimHolders tableFor(Class<?> type) {
        DetsimHolders own =
                DetsimProject.has(type) ? DetsimProject.holders : DetsimLoaders.holdersOf(type.getClassLoader());
        return own == null ? SHARED : own;
    }

    private record Entry(Class<?> type, DetsimHolder holder) {
    }

    /** The prototype for a class, or null if its statics do not belong to the process. */
    static DetsimHolder of(Class<?> type) {
        if (!DetsimClasses.on || type.isHidden() || type.isArray() || type.getClassLoader() == null) {
            return null;
        }
        Entry entry = find(type);
        return entry == null ? look(type) : entry.holder;
    }

    private static Entry find(Class<?> type) {
        Entry[] entries = tableFor(type).table;
        Entry entry = entries[slot(entries, type)];
        return entry != null && entry.type == type ? entry : null; // Another thread may just have filled the free slot.
    }

    private static int slot(Entry[] entries, Class<?> type) {
        int i = type.getName().hashCode() * 0x9E3779B9 >>> 8;
        while (true) {
            i &= entries.length - 1;
            if (entries[i] == null || entries[i].type == type) {
                return i;
            }
            i++;
        }
    }

    /** The class of its holder was defined before it, by the same loader. */
    private static DetsimHolder look(Class<?> type) {
        DetsimMode.enterReal();
        try {
            Class<?> holder =
                    type.getClassLoader().findLoadedClass(type.getName() + DetsimClasses.HOLDER);
            if (holder == null) {
                put(type, null);
            } else {
                Unsafe.getUnsafe().ensureClassInitialized(holder);
            }
            return find(type).holder;
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** To be called in real mode. */
    static void put(Class<?> type, DetsimHolder holder) {
        tableFor(type).add(type, holder);
    }

    private synchronized void add(Class<?> type, DetsimHolder holder) {
        if (size * 2 > table.length) {
            grow();
        }
        int slot = slot(table, type);
        size += table[slot] == null ? 1 : 0;
        table[slot] = new Entry(type, holder);
    }

    private void grow() {
        Entry[] more = new Entry[table.length * 2];
        for (Entry entry : table) {
            if (entry != null) {
                more[slot(more, entry.type)] = entry;
            }
        }
        table = more;
    }
}

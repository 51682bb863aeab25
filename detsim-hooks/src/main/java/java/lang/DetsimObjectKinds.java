package java.lang;

import dev.detsim.hooks.Nullable;
import java.lang.ref.WeakReference;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Enumeration;
import java.util.Hashtable;
import java.util.Iterator;
import java.util.Map;
import java.util.Vector;
import java.util.function.ToIntFunction;
import jdk.internal.misc.Unsafe;
import jdk.internal.vm.annotation.DontInline;

/**
 * Tells whether the receiver of a call is a thread-safe JDK object. The agent classifies each class once. A JDK view or wrapper of a
 * collection, such as {@code Collections.newSetFromMap}, is thread-safe if the collection behind it is.
 */
public final class DetsimObjectKinds {
    /** Immutable, or an application object whose code has its own scheduling points. */
    public static final int NONE = 0;
    /** A mutable JDK object that is not thread-safe. */
    public static final int PLAIN = 1;
    /** A thread-safe JDK object. */
    public static final int THREAD_SAFE = 2;
    /** A thread-safe JDK object that is called very often, such as a {@code Random}. */
    public static final int FREQUENT = 3;

    /** Returns the kind of a class. The agent sets it before it inserts the first point, and it is called in real mode. */
    @SuppressWarnings("NullAway.Init")
    public static volatile ToIntFunction<Class<?>> classifier;

    private static final Unsafe U = Unsafe.getUnsafe();
    /** What all wrappers of {@code Collections.synchronizedList} and its like extend. */
    private static final Class<?> COLLECTION = DetsimMembers.type("java.util.Collections$SynchronizedCollection");
    private static final Class<?> MAP = DetsimMembers.type("java.util.Collections$SynchronizedMap");
    private static final int LENGTH = 1 << 14;
    /** Bounds the search through wrappers of wrappers. */
    private static final int MAX_DEPTH = 16;
    /** A hash table that is read without a lock. It is cleared when it is half full, so that classes can be unloaded. */
    private static Entry[] table = new Entry[LENGTH];
    private static int size;

    private static final class Entry {
        /** Null for a class whose loader a process has created. That one is held weakly, so that it can be unloaded. */
        final @Nullable Class<?> type;
        final @Nullable WeakReference<Class<?>> ofProcess;
        final int kind;
        /** Also true for the iterators and views of concurrent collections, whose kind does not show it. */
        final boolean isConcurrentOrSynchronized;
        /** The offsets of the fields that may hold a thread-safe collection, or null if there are none. */
        final long @Nullable [] delegates;

        Entry(Class<?> type, int kind, long @Nullable [] delegates) {
            boolean isOfProcess = DetsimLoaders.isUnloadable(type);
            this.type = isOfProcess ? null : type;
            ofProcess = isOfProcess ? new WeakReference<>(type) : null;
            this.kind = kind;
            this.delegates = delegates;
            isConcurrentOrSynchronized = isConcurrentOrSynchronized(type);
        }
    }

    private DetsimObjectKinds() {
    }

    /** Returns the kind of an object, which may be null. */
    static int of(@Nullable Object target) {
        return target == null ? NONE : kind(target, entry(target.getClass()), MAX_DEPTH);
    }

    /** Returns whether all instances of a class are {@link #PLAIN}. */
    static boolean isAlwaysPlain(Class<?> type) {
        Entry entry = entry(type);
        return entry.kind == PLAIN && entry.delegates == null;
    }

    /** Returns whether a collection is thread-safe. */
    static boolean isThreadSafe(Object target) {
        Entry entry = entry(target.getClass());
        return entry.isConcurrentOrSynchronized || kind(target, entry, MAX_DEPTH) == THREAD_SAFE;
    }

    private static int kind(Object target, Entry entry, int depth) {
        return entry.delegates != null && depth > 0 && wrapsThreadSafe(target, entry.delegates, depth) ? THREAD_SAFE
                : entry.kind;
    }

    private static boolean wrapsThreadSafe(Object wrapper, long[] delegates, int depth) {
        for (long offset : delegates) {
            Object wrapped = U.getReference(wrapper, offset);
            if (wrapped != null && kind(wrapped, entry(wrapped.getClass()), depth - 1) == THREAD_SAFE) {
                return true;
            }
        }
        return false;
    }

    private static Entry entry(Class<?> type) {
        Entry[] known = table;
        for (int i = DetsimHashes.bits(type);; i++) {
            Entry entry = known[i & LENGTH - 1];
            if (entry == null) {
                return classify(type);
            }
            if (entry.type == type || (entry.ofProcess != null && entry.ofProcess.get() == type)) {
                return entry;
            }
        }
    }

    @DontInline
    private static Entry classify(Class<?> type) {
        DetsimMode.enterReal();
        try {
            int kind = classifier.applyAsInt(type);
            Entry entry = new Entry(type, kind, kind == PLAIN ? delegates(type) : null);
            DetsimHashes.identify(type);
            add(type, entry);
            return entry;
        } finally {
            DetsimMode.exitReal();
        }
    }

    private static synchronized void add(Class<?> type, Entry entry) {
        if (++size > LENGTH / 2) {
            table = new Entry[LENGTH];
            size = 1;
        }
        int i = DetsimHashes.bits(type);
        while (table[i & LENGTH - 1] != null) {
            i++;
        }
        table[i & LENGTH - 1] = entry;
    }

    /** Only final fields count: the others cache views, which point back to the collection. */
    private static long @Nullable [] delegates(Class<?> type) {
        long[] offsets = new long[0];
        for (Class<?> c = type; c != null; c = c.getSuperclass()) {
            for (Field field : c.getPackageName().equals("java.util") ? c.getDeclaredFields() : new Field[0]) {
                int modifiers = field.getModifiers();
                if (Modifier.isFinal(modifiers) && !Modifier.isStatic(modifiers) && mayBeThreadSafe(field.getType())) {
                    offsets = Arrays.copyOf(offsets, offsets.length + 1);
                    offsets[offsets.length - 1] = U.objectFieldOffset(field);
                }
            }
        }
        return offsets.length == 0 ? null : offsets;
    }

    /** Excludes the JDK's plain collections, such as the list behind an {@code ArrayList}'s iterator. They are cloneable, and wrappers are not. */
    private static boolean mayBeThreadSafe(Class<?> declared) {
        boolean isCollection = Iterable.class.isAssignableFrom(declared) || Map.class.isAssignableFrom(declared)
                || Map.Entry.class.isAssignableFrom(declared) || Iterator.class.isAssignableFrom(declared)
                || Enumeration.class.isAssignableFrom(declared);
        boolean isPlainCollection =
                Cloneable.class.isAssignableFrom(declared) && classifier.applyAsInt(declared) == PLAIN;
        return isCollection && !isPlainCollection;
    }

    private static boolean isConcurrentOrSynchronized(Class<?> type) {
        Class<?> ofJdk = type;
        while (ofJdk.getClassLoader() != null) {
            ofJdk = ofJdk.getSuperclass();
        }
        return Vector.class.isAssignableFrom(type) || Hashtable.class.isAssignableFrom(type)
                || COLLECTION.isAssignableFrom(type) || MAP.isAssignableFrom(type)
                || ofJdk.getPackageName().equals("java.util.concurrent");
    }
}

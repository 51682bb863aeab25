package java.lang;

import java.lang.invoke.MethodType;
import java.util.List;
import jdk.internal.misc.Unsafe;
import jdk.internal.vm.annotation.DontInline;

/**
 * Identity hashes. They are written into the header of an object before the VM draws one, so that the JIT, native code
 * and the VM agree on it and it never changes. In a world the hash depends on the seed, the class and how many objects
 * of the class came before; that of a class depends on its name alone.
 */
public final class DetsimHashes {
    private static final Unsafe U = Unsafe.getUnsafe();
    private static final long UNLOCKED = 1;
    private static final long INFLATED = 2;
    private static final long LOCK_BITS = 3;
    /** In the names of the classes that the JDK makes for lambdas. */
    static final String LAMBDA = "$$Lambda";
    /** The length of tables of classes. */
    static final int SLOTS = 1 << 12;
    /** The position of the hash in the header of an object, found by looking at two objects. It is 11 in JDK 25. */
    private static final int SHIFT = findShift();
    private static final long MASK = 0x7fffffffL << SHIFT;
    /** A bit of the header that JDK 25 leaves free, and later ones do not: there none is ever marked. */
    private static final long FOLLOWED = Runtime.version().feature() == 25 ? 1L << SHIFT - 1 : 0;
    /** Classes that override {@code hashCode}: no seed is needed for their objects. */
    private static final DetsimClassSet OVERRIDING = new DetsimClassSet();
    /** Classes that do not. */
    private static final DetsimClassSet PLAIN = new DetsimClassSet();
    /** Null before the first world. */
    private static Monitors monitors;
    /** Not among the classes that are loaded. */
    public static final List<Class<?>> PRIMITIVES =
            List.of(int.class, long.class, boolean.class, byte.class, char.class,
                    short.class, float.class, double.class, void.class);
    /** Classes whose hash is final, by its low bits. */
    private static final Class<?>[] SETTLED = new Class<?>[SLOTS];
    /** Classes that were hashed before the agent came, mostly in the JDK's archive: their hash stays. */
    private static final Class<?>[] EARLY = new Class<?>[1 << 13];

    private DetsimHashes() {
    }

    private static int findShift() {
        Object o = new Object();
        long before = U.getLong(o, 0L);
        long hash = o.hashCode();
        long after = U.getLong(o, 0L);
        for (int shift = 3; shift <= 32; shift++) {
            if (after == (before | hash << shift)) {
                return shift;
            }
        }
        throw new InternalError("no identity hash in the header of an object: " + Long.toHexString(after));
    }

    private static boolean isUnlocked(long header) {
        return (header & LOCK_BITS) == UNLOCKED;
    }

    @DontInline
    static void identify(Object o) {
        if (o instanceof Class<?> c) {
            settle(c);
        } else {
            seed(DetsimWorld.current(), o);
        }
    }

    /**
     * The hash that an object has, or 0. It stays where it is while the object is locked, and goes to its monitor if threads
     * wait for that: there it is seen once {@link #findMonitors} was called.
     */
    public static int stored(Object o) {
        long header = U.getLong(o, 0L);
        if ((header & LOCK_BITS) == INFLATED) {
            header = monitors == null ? 0 : monitors.headerOf(o);
        }
        return (int) (header >>> SHIFT) & Integer.MAX_VALUE;
    }

    /** Returns whether an object is known to have no identity hash. */
    static boolean isUnhashed(Object o) {
        return stored(o) == 0 && (monitors != null || isUnlocked(U.getLong(o, 0L)));
    }

    /** Loads what must not be loaded in the middle of hashing an object. To be called before the first world. */
    public static void findMonitors() {
        if (monitors == null) {
            monitors = new Monitors();
            overrides(String.class);
        }
    }

    /** The headers of objects that have a monitor, which the VM keeps elsewhere. */
    private static final class Monitors {
        private final boolean inTable = DetsimVm.flag("UseObjectMonitorTable");
        private final long offset = DetsimVm.fieldOffset("ObjectMonitor", "_metadata");

        /** A thread of the VM may take the monitor away meanwhile. */
        long headerOf(Object o) {
            for (;;) {
                long header = U.getLongVolatile(o, 0L);
                boolean away = !inTable && (header & LOCK_BITS) == INFLATED;
                long found = away ? U.getLong((header ^ INFLATED) + offset) : header;
                if (U.getLongVolatile(o, 0L) == header) {
                    return found;
                }
            }
        }
    }

    @DontInline
    static void prepare(Object o) {
        if (o instanceof Class<?> c) {
            settle(c);
        } else if (o != null && stored(o) == 0 && !OVERRIDING.has(o.getClass())) {
            DetsimWorld w = DetsimWorld.current();
            if (w != null && (PLAIN.has(o.getClass()) || !overrides(o.getClass()))) {
                seed(w, o);
            }
        }
    }

    /** Finds out whether a class overrides {@code hashCode}, and remembers it. */
    private static boolean overrides(Class<?> c) {
        DetsimMode.enterReal();
        try {
            boolean overrides =
                    DetsimOverrides.overrides(c, Object.class, "hashCode", MethodType.methodType(int.class));
            (overrides ? OVERRIDING : PLAIN).add(c);
            return overrides;
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** The place of a class in a table by its hash, if it is there. */
    static int slot(Class<?> c) {
        return bits(c) & SLOTS - 1;
    }

    /** The hash of a class, if it has one, and more above it. */
    static int bits(Class<?> c) {
        return (int) (U.getLong(c, 0L) >>> SHIFT);
    }

    /** Gives an object its hash. Outside worlds only objects that worlds may share get one from here. */
    private static void seed(DetsimWorld w, Object o) {
        int shared = DetsimOldObjects.constant(o);
        if (shared != 0) {
            give(o, shared);
        } else if (w != null && !DetsimOldObjects.isNamedBy(o.getClass(), o)) {
            give(o, w.identifiers.hashFor(o.getClass()));
        }
    }

    /** Gives an object without a hash the one that it has in all worlds. Returns false if it is not such an object. */
    static boolean seedIfShared(Object o) {
        seed(null, o);
        return stored(o) != 0 || DetsimOldObjects.isNamedBy(o.getClass(), o);
    }

    /** Gives an object that worlds share the hash of its name, unless it has one or is a constant. */
    static void named(Object o, long name) {
        if (!(o instanceof Class<?>) && stored(o) == 0) {
            int shared = DetsimOldObjects.constant(o);
            give(o, shared != 0 ? shared : positive(name));
        }
    }

    /** Whether {@link #setFollowed} was called; not known of an object that is locked. */
    static boolean isFollowed(Object o) {
        long header = U.getLongVolatile(o, 0L);
        return isUnlocked(header) && (header & FOLLOWED) != 0;
    }

    /** Marks an object all of whose fields lead to objects with names. */
    static void setFollowed(Object o) {
        long header = U.getLongVolatile(o, 0L);
        while (isUnlocked(header) && !U.compareAndSetLong(o, 0L, header, header | FOLLOWED)) {
            header = U.getLongVolatile(o, 0L);
        }
    }

    /** The VM is made to draw the wanted hash itself for an object that is locked: its header may be elsewhere. */
    static void give(Object o, int hash) {
        for (;;) {
            long header = U.getLongVolatile(o, 0L);
            if (!isUnlocked(header)) {
                DetsimHashState.draw(o, hash);
                return;
            }
            if ((header & MASK) != 0 || U.compareAndSetLong(o, 0L, header, header | (long) hash << SHIFT)) {
                return;
            }
        }
    }

    static int hashOf(Enum<?> constant) {
        return positive(
                constant.getDeclaringClass().getName().hashCode() * 31L + String.valueOf(constant.name()).hashCode());
    }

    /** Gives a constant that was hashed before the agent came the hash that it would have. It may be in no table. */
    static void renew(Enum<?> constant) {
        renew(constant, hashOf(constant));
    }

    /**
     * What tells hidden classes of one name apart stands behind a slash, and that of a lambda behind a mark: it depends on what the JVM
     * has done before, and is no part of the hash.
     */
    static int hashOf(Class<?> c) {
        int archived = DetsimArchive.hashOf(c);
        if (archived != 0) {
            return archived;
        }
        String name = c.getName();
        int lambda = name.indexOf(LAMBDA);
        int mark = lambda < 0 ? name.indexOf('/') : lambda;
        int end = mark < 0 ? name.length() : mark;
        long h = 0;
        for (int i = 0; i < end; i++) {
            h = h * 31 + name.charAt(i);
        }
        return positive(h);
    }

    static int positive(long z) {
        z = (z ^ (z >>> 30)) * 0xbf58476d1ce4e5b9L;
        z = (z ^ (z >>> 27)) * 0x94d049bb133111ebL;
        int h = (int) ((z ^ (z >>> 31)) & 0x7fffffff);
        return h == 0 ? 1 : h;
    }

    /** Gives a class its hash if it has none; true if it was given now. */
    public static boolean seedClass(Class<?> c) {
        long header = U.getLong(c, 0L);
        return isUnlocked(header) && (header & MASK) == 0
                && U.compareAndSetLong(c, 0L, header, header | (long) hashOf(c) << SHIFT);
    }

    /**
     * Gives a class that was just defined its hash, before any Java code sees it: the VM has linked it, and has drawn one for that.
     */
    static void defined(Class<?> c) {
        renew(c, hashOf(c));
    }

    /** Whether a class has another hash than it should have. */
    public static boolean isStrange(Class<?> c) {
        int hash = stored(c);
        return hash != 0 && hash != hashOf(c);
    }

    /** Gives an object another hash. It must be in no table. */
    public static void renew(Object o, int hash) {
        long header;
        do {
            header = U.getLongVolatile(o, 0L);
        } while ((header & INFLATED) == 0
                && !U.compareAndSetLong(o, 0L, header, header & ~MASK | (long) hash << SHIFT));
    }

    /** Notes a class that was hashed before the agent came; true if it has a hash that is not its content's. */
    public static boolean prehashed(Class<?> c) {
        int hash = stored(c);
        if (hash == 0 || hash == hashOf(c)) {
            return false;
        }
        int i = hash & EARLY.length - 1;
        while (EARLY[i] != null && EARLY[i] != c) {
            i = i + 1 & EARLY.length - 1;
        }
        EARLY[i] = c;
        return true;
    }

    private static boolean isEarly(Class<?> c, int hash) {
        for (int i = hash & EARLY.length - 1; EARLY[i] != null; i = i + 1 & EARLY.length - 1) {
            if (EARLY[i] == c) {
                return true;
            }
        }
        return false;
    }

    /**
     * The VM hashes a class when it links it. Some of the boot loader are linked with no Java code in between, and what one thread has just
     * defined, another may link at once: put right at the first look.
     */
    private static void settle(Class<?> c) {
        int slot = slot(c);
        if (SETTLED[slot] != c && (U.getLong(c, 0L) & INFLATED) == 0) {
            if (!isEarly(c, stored(c))) {
                renew(c, hashOf(c));
            }
            if (!DetsimLoaders.isUnloadable(c)) {
                SETTLED[slot(c)] = c;
            }
        }
    }
}

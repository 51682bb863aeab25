package java.lang;

import java.lang.ref.Reference;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import jdk.internal.misc.Unsafe;

/**
 * The fields that lead from an old object to others. Of the JDK's classes only the containers of {@code java.util} have
 * any: what its other objects hold depends on everything that the JVM has done before.
 */
final class DetsimParts {
    private static final Unsafe U = Unsafe.getUnsafe();
    /** The parts of classes by the hash of the class; of two with one place, the last that was asked for. */
    private static final DetsimParts[] KNOWN = new DetsimParts[DetsimHashes.SLOTS];

    private final Class<?> type;
    long[] offsets = {};
    /** Names by the types of the fields: the names of captured variables in a lambda are not the same in each JVM. */
    int[] names = {};

    private DetsimParts(Class<?> type) {
        this.type = type;
        if (!Reference.class.isAssignableFrom(type) && !DetsimHolder.class.isAssignableFrom(type)) {
            for (Class<?> c = type; c != null; c = c.getSuperclass()) {
                if (isOfUser(c) || isContainer(c)) {
                    addFields(c);
                }
            }
        }
    }

    static DetsimParts of(Class<?> type) {
        int slot = DetsimHashes.slot(type);
        DetsimParts parts = KNOWN[slot];
        if (parts == null || parts.type != type) {
            parts = new DetsimParts(type);
            DetsimInitializers.fence();
            KNOWN[slot] = parts;
        }
        return parts;
    }

    /** Forgets all classes, so that they can be unloaded. */
    static void clear() {
        Arrays.fill(KNOWN, null);
    }

    /** Neither the JDK's nor the simulator's. */
    static boolean isOfUser(Class<?> c) {
        return !DetsimOrigin.isJdk(c) && !DetsimOrigin.isCore(c.getName()) && !DetsimOrigin.isAgent(c.getName());
    }

    private static boolean isContainer(Class<?> c) {
        return c.getModule() == Object.class.getModule() && c.getName().startsWith("java.util.");
    }

    private void addFields(Class<?> c) {
        try {
            for (Field f : c.getDeclaredFields()) {
                if (!Modifier.isStatic(f.getModifiers()) && !f.getType().isPrimitive()) {
                    add(U.objectFieldOffset(f), f.getType().getName().hashCode());
                }
            }
        } catch (LinkageError e) {
            // a field of a class that does not exist: nothing can be known of the others
        }
    }

    /** Tells fields of one type apart by their order. */
    private void add(long offset, int name) {
        int n = names.length;
        for (int i = 0; i < n; i++) {
            name += names[i] == name ? 1 : 0;
        }
        offsets = Arrays.copyOf(offsets, n + 1);
        names = Arrays.copyOf(names, n + 1);
        offsets[n] = offset;
        names[n] = name;
    }
}

package java.lang;

import dev.detsim.hooks.Nullable;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Arrays;

/**
 * The annotation types that a search can reach from one of JUnit's annotations, through meta-annotations and containers. They are computed
 * once for all worlds. A hit and a miss give equal results, so threads may race for a slot.
 *
 * <p>Other annotations are never skipped. JUnit compares those that it visits, which can run the initializer of a program's enum.
 *
 * <p>JUnit's lookups of its properties file and extensions are not cached. A cache would need another context class
 * loader, which launcher interceptors and other engines would see.
 */
final class DetsimMetaAnnotations {
    private static final String[] PACKAGES =
            {"org.junit.jupiter.", "org.junit.platform.", "org.apiguardian.", "java.lang."};
    private static final @Nullable Entry[] ENTRIES = new Entry[1 << 10];

    /** {@code reachable} starts with the annotation's own type. */
    private static final class Entry {
        final Class<?>[] reachable;
        final boolean hasOnlyJunit;

        Entry(Class<?>[] reachable) {
            this.reachable = reachable;
            boolean all = true;
            for (Class<?> type : reachable) {
                all &= isOfJunit(type);
            }
            hasOnlyJunit = all;
        }
    }

    private DetsimMetaAnnotations() {
    }

    /** Returns false only if a search that starts at an annotation of the type {@code start} finds no {@code wanted}, and runs no program code. */
    static boolean mayLeadTo(Class<?> start, Class<?> wanted) {
        int slot = DetsimHashes.slot(start) & (ENTRIES.length - 1);
        Entry entry = ENTRIES[slot];
        if (entry == null || entry.reachable[0] != start) {
            if (!isOfJunit(start)) {
                return true;
            }
            entry = compute(start);
            if (!DetsimLoaders.isUnloadable(start)) {
                ENTRIES[slot] = entry;
            }
        }
        return !entry.hasOnlyJunit || contains(entry.reachable, wanted);
    }

    private static Entry compute(Class<?> start) {
        DetsimMode.enterReal();
        try {
            return new Entry(add(new Class<?>[0], start));
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Returns {@code found} with this type, and with all types that it leads to. */
    private static Class<?>[] add(Class<?>[] found, Class<?> type) {
        if (!type.isAnnotation() || contains(found, type)) {
            return found;
        }
        Class<?>[] all = Arrays.copyOf(found, found.length + 1);
        all[found.length] = type;
        for (Annotation meta : type.getDeclaredAnnotations()) {
            all = add(all, meta.annotationType());
        }
        for (Method member : type.getDeclaredMethods()) {
            Class<?> value = member.getReturnType();
            all = add(all, value.isArray() ? value.getComponentType() : value);
        }
        return all;
    }

    private static boolean contains(Class<?>[] types, Class<?> wanted) {
        for (Class<?> type : types) {
            if (type == wanted) {
                return true;
            }
        }
        return false;
    }

    private static boolean isOfJunit(Class<?> type) {
        for (String prefix : PACKAGES) {
            if (type.getName().startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }
}

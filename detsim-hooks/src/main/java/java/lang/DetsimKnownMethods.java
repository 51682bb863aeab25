package java.lang;

import dev.detsim.hooks.Nullable;
import java.lang.reflect.Method;
import java.util.Arrays;
import jdk.internal.access.SharedSecrets;
import jdk.internal.reflect.ReflectionFactory;

/**
 * Recent results of {@code Class.getMethod}, for all worlds. A hit and a miss give equal results, so threads may race for a slot. Classes
 * whose loader belongs to a simulated process are left out, because an entry would keep that process in memory.
 */
final class DetsimKnownMethods {
    private static final Class<?>[] NONE = {};
    private static final @Nullable Entry[] ENTRIES = new Entry[1 << 15];

    /** {@code root} is the JDK's own instance, of which callers get copies. */
    private static final class Entry {
        final Class<?> type;
        final Method root;
        final Class<?>[] parameters;

        Entry(Class<?> type, Method root, Class<?>[] parameters) {
            this.type = type;
            this.root = root;
            this.parameters = parameters;
        }
    }

    private DetsimKnownMethods() {
    }

    static @Nullable Method find(Class<?> type, String name, Class<?> @Nullable [] given) {
        Class<?>[] parameters = given == null ? NONE : given;
        Entry entry = ENTRIES[slot(type, name, parameters)];
        return entry != null && entry.type == type && entry.root.getName().equals(name)
                && Arrays.equals(entry.parameters, parameters)
                        ? ReflectionFactory.getReflectionFactory().copyMethod(entry.root) : null;
    }

    static void add(Class<?> type, Method copy) {
        Method root = SharedSecrets.getJavaLangReflectAccess().getRoot(copy);
        if (root != null && !DetsimLoaders.isUnloadable(type)) {
            Class<?>[] parameters = copy.getParameterTypes();
            ENTRIES[slot(type, copy.getName(), parameters)] = new Entry(type, root, parameters);
        }
    }

    private static int slot(Class<?> type, String name, Class<?>[] parameters) {
        int hash = DetsimHashes.slot(type) * 31 + name.hashCode();
        for (Class<?> parameter : parameters) {
            hash = hash * 31 + (parameter == null ? 0 : DetsimHashes.slot(parameter));
        }
        return (hash * 0x9E3779B1) >>> Integer.numberOfLeadingZeros(ENTRIES.length - 1);
    }
}

package java.lang;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.StandardOpenOption;
import java.security.ProtectionDomain;
import java.util.Currency;
import java.util.Set;
import java.util.function.Supplier;
import jdk.internal.misc.Unsafe;

/**
 * Objects that are older than a world, and may be seen by many: their identity hash must not depend on the world that
 * asks first. The value of a static field hashes by the name of the field, a constant by its content, an object without
 * state by its class, and anything that these or the body of a world lead to by the path to it. An old object that only
 * the JDK knows cannot be recognised: it keeps the first hash that it gets.
 */
public final class DetsimOldObjects {
    private static final Unsafe U = Unsafe.getUnsafe();
    /** Finds the classes that are loaded. Set by the agent. */
    public static volatile Supplier<Class<?>[]> loadedClasses;
    private static volatile boolean wanted;
    /** Classes whose constants have their hashes. */
    private static final DetsimClassSet NAMED = new DetsimClassSet();

    private DetsimOldObjects() {
    }

    /**
     * Options of files are hashed while the JVM starts, or not, as it is started. They get the hash of their content, and the
     * JDK's own sets of them are made anew. Done once, by the agent.
     */
    public static void renewOptions() {
        for (Enum<?> option : StandardOpenOption.values()) {
            DetsimHashes.renew(option);
        }
        remake(DetsimMembers.field("java.nio.file.spi.FileSystemProvider", "DEFAULT_OPEN_OPTIONS"));
        remake(DetsimMembers.field("java.nio.file.Files", "DEFAULT_CREATE_OPTIONS"));
    }

    private static void remake(Field set) {
        if (!U.shouldBeInitialized(set.getDeclaringClass())) {
            Set<?> old = (Set<?>) U.getReference(U.staticFieldBase(set), U.staticFieldOffset(set));
            U.putReferenceVolatile(U.staticFieldBase(set), U.staticFieldOffset(set), Set.of(old.toArray()));
        }
    }

    /**
     * Names the objects in static fields, those of now and those that come later. To be called before the first world.
     */
    public static void nameAll() {
        wanted = true;
        DetsimObjectPaths paths = new DetsimObjectPaths(true);
        for (Class<?> c : loadedClasses.get()) {
            if (!c.isArray() && !c.isPrimitive() && !U.shouldBeInitialized(c)) {
                name(c, paths);
            }
        }
        paths.follow();
    }

    /** The end of a class initialiser, in a world or not. */
    static void initialized(Class<?> c) {
        if (wanted && c != null) {
            DetsimMode.enterReal();
            try {
                DetsimObjectPaths paths = new DetsimObjectPaths(true);
                name(c, paths);
                paths.follow();
                NAMED.add(c);
            } finally {
                DetsimMode.exitReal();
            }
        }
    }

    /**
     * Whether an object without a hash gets one as a constant of its class. Most classes of the JDK are as they were, so that nobody
     * notices when they are initialised: they are asked when the first of their objects is hashed.
     */
    static boolean isNamedBy(Class<?> c, Object o) {
        if (!wanted || NAMED.has(c) || DetsimParts.isOfUser(c) || U.shouldBeInitialized(c)) {
            return false;
        }
        initialized(c);
        return DetsimHashes.stored(o) != 0;
    }

    private static void name(Class<?> c, DetsimObjectPaths paths) {
        try {
            for (Field f : c.getDeclaredFields()) {
                if (Modifier.isStatic(f.getModifiers()) && !f.getType().isPrimitive()
                        && !DetsimStaticMemberHooks.isOfProcess(f)) {
                    name(c, f, paths);
                }
            }
        } catch (LinkageError e) {
            // a field of a class that does not exist: nothing of it can be used
        }
    }

    private static void name(Class<?> c, Field f, DetsimObjectPaths paths) {
        Object o = U.getReferenceVolatile(U.staticFieldBase(f), U.staticFieldOffset(f));
        long name = c.getName().hashCode() * 31L + f.getName().hashCode();
        if (DetsimParts.isOfUser(c)) {
            paths.add(o, name);
        } else if (o != null) {
            DetsimHashes.named(o, name);
        }
    }

    /** The hash of an object that all worlds may share, old or new; 0 for any other object. */
    static int constant(Object o) {
        if (o instanceof String s) {
            return DetsimHashes.positive(s.hashCode());
        }
        if (o instanceof Enum<?> e) {
            return DetsimHashes.hashOf(e);
        }
        if (o instanceof Module m) {
            return DetsimHashes.positive(String.valueOf(m.getName()).hashCode());
        }
        if (o instanceof Currency currency) {
            return DetsimHashes.positive(currency.getCurrencyCode().hashCode());
        }
        if (o instanceof ClassLoader loader && DetsimArchive.hashOf(loader) != 0) {
            return DetsimArchive.hashOf(loader);
        }
        Class<?> c = o.getClass();
        if (o instanceof ClassLoader || o instanceof ProtectionDomain || c.isHidden() && isStateless(c)) {
            return DetsimHashes.hashOf(c);
        }
        if (o instanceof Number && isBox(c) || o instanceof Character || o instanceof Boolean) {
            return DetsimHashes.positive(o.hashCode() * 31L + c.getName().hashCode());
        }
        return 0;
    }

    private static boolean isBox(Class<?> c) {
        return c == Integer.class || c == Long.class || c == Short.class || c == Byte.class;
    }

    /** A lambda that captures nothing is made once in a JVM. */
    private static boolean isStateless(Class<?> c) {
        DetsimMode.enterReal();
        try {
            for (Field f : c.getDeclaredFields()) {
                if (!Modifier.isStatic(f.getModifiers())) {
                    return false;
                }
            }
            return c.getSuperclass() == Object.class;
        } catch (LinkageError fieldTypeIsMissing) {
            return false;
        } finally {
            DetsimMode.exitReal();
        }
    }
}

package java.lang;

import java.net.URL;
import java.net.URLStreamHandlerFactory;
import jdk.internal.misc.Unsafe;

/**
 * The hooks of JDK methods that initialise a class of the application. The JVM does that once; each simulated process
 * has to do it for itself.
 */
public final class DetsimClassInitHooks {
    private static final Unsafe U = Unsafe.getUnsafe();
    private static final int PRIVATE_STATIC =
            java.lang.reflect.Modifier.PRIVATE | java.lang.reflect.Modifier.STATIC;

    private DetsimClassInitHooks() {
    }

    /** Head of {@code Constructor.newInstance}. Private constructors do not initialise their class. */
    public static void constructing(java.lang.reflect.Constructor<?> constructor, Object[] arguments,
            boolean wrapped, Class<?> caller) {
        if (DetsimClasses.on) {
            DetsimClasses.ensure(constructor.getDeclaringClass());
        }
    }

    /** Head of {@code Method.invoke}. Private methods of a class without nestmates do not initialise their class. */
    public static void invoking(java.lang.reflect.Method method, Object receiver, Object[] arguments) {
        if (DetsimClasses.on && (method.getModifiers() & PRIVATE_STATIC) == PRIVATE_STATIC) {
            DetsimClasses.ensure(method.getDeclaringClass());
        }
    }

    /**
     * Head of the methods that make the accessor of a field. An initialiser that failed later would have its error
     * hidden by the accessor.
     */
    public static void accessing(java.lang.reflect.Field field) {
        if (DetsimClasses.on && java.lang.reflect.Modifier.isStatic(field.getModifiers())) {
            DetsimClasses.ensure(field.getDeclaringClass());
        }
    }

    /** Head of the methods that make the accessor of a method or field. */
    public static void makingAccessor(Object member, boolean flag) {
        makingConstructorAccessor(member);
    }

    /** Head of the method that makes the accessor of a constructor. */
    public static void makingConstructorAccessor(Object member) {
        Class<?> type = ((java.lang.reflect.Member) member).getDeclaringClass();
        if (type.getClassLoader() != null) {
            U.ensureClassInitialized(type);
        }
    }

    /** Head of {@code Unsafe.allocateInstance}. */
    public static void allocating(Object unsafe, Class<?> type) {
        if (DetsimClasses.on) {
            DetsimClasses.ensure(type);
        }
    }

    /** Head of {@code ObjectStreamClass.newInstance}, by which deserialisation makes objects. */
    public static void deserializing(java.io.ObjectStreamClass type) {
        if (DetsimClasses.on) {
            DetsimClasses.ensure(type.forClass());
        }
    }

    /** Head of {@code ObjectStreamClass.lookup}. Describing a class initializes it, but the JVM keeps the description for all worlds. */
    public static void describing(Class<?> type, boolean includesOthers) {
        DetsimWorld w = DetsimWorld.current();
        if (DetsimClasses.on && w != null && type != null && type.getClassLoader() != null
                && java.io.Serializable.class.isAssignableFrom(type) && !Enum.class.isAssignableFrom(type)
                && !type.isArray()) {
            U.ensureClassInitialized(type);
            DetsimClasses.ensure(type);
        }
    }

    /** Result of {@code Class.forName} with a name only. */
    public static Class<?> found(Class<?> type) throws ClassNotFoundException {
        DetsimDefinedClassHooks.own(type);
        if (DetsimClasses.on) {
            DetsimClasses.ensure(type);
        }
        return type;
    }

    /** {@code Class.forName} that initialises: loads by itself without, then initialises; null where nothing differs. */
    public static Class<?> forName(String name, boolean initialize, ClassLoader loader) throws ClassNotFoundException {
        if (!DetsimClasses.on || !initialize) {
            return null;
        }
        Class<?> type = Class.forName(name, false, loader);
        U.ensureClassInitialized(type);
        DetsimClasses.ensure(type);
        return type;
    }

    /** Before {@code Lookup.ensureInitialized} returns. */
    public static void ensured(java.lang.invoke.MethodHandles.Lookup lookup, Class<?> type) {
        if (DetsimClasses.on) {
            DetsimClasses.ensure(type);
        }
    }

    /** Before the constructor of a class loader returns. */
    public static void madeLoader(ClassLoader loader, Void checked, String name, ClassLoader parent) {
        DetsimLoaders.made(loader);
    }

    /** Before the constructor of a class path returns: one that is made in a world belongs to it. */
    public static void madeClassPath(Object classPath, URL[] urls, URLStreamHandlerFactory factory) {
        DetsimLoggerHooks.made(classPath);
    }
}

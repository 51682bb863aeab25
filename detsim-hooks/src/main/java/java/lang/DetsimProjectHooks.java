package java.lang;

import dev.detsim.hooks.Nullable;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.security.ProtectionDomain;
import java.util.function.Consumer;
import jdk.internal.misc.Unsafe;

/** The hooks that make the loader of a {@link DetsimProject} look like the system class loader. Without such a loader, they change nothing. */
public final class DetsimProjectHooks {
    private static final String MODULE = " in unnamed module of loader 'app'";

    private DetsimProjectHooks() {
    }

    /** Returns the loader that a program sees in place of the given one. */
    public static @Nullable ClassLoader visible(@Nullable ClassLoader loader) {
        return loader != null && loader == DetsimProject.loader ? DetsimProject.SYSTEM : loader;
    }

    /** Result of {@code Class.getModule}. */
    public static Module visibleModule(Module module) {
        ClassLoader own = DetsimProject.loader;
        return own != null && module == own.getUnnamedModule() ? DetsimProject.SYSTEM.getUnnamedModule() : module;
    }

    /** Guard of {@link #packageOf}. */
    public static boolean isOfProject(Class<?> type) {
        return DetsimProject.has(type) && !type.isArray();
    }

    /** {@code Class.getPackage}. The system class loader has defined the package, with what a manifest says about it. */
    public static Package packageOf(Class<?> type) {
        return DetsimProject.SYSTEM.definePackage(type);
    }

    /** Guard of {@link #assertionStatus}. */
    public static boolean hasAssertionStatus(Class<?> type) {
        return DetsimProject.has(type) && DetsimProject.SYSTEM.classAssertionStatus != null;
    }

    /** {@code Class.desiredAssertionStatus}, after a program has told the system class loader what to answer. */
    public static boolean assertionStatus(Class<?> type) {
        return DetsimProject.SYSTEM.desiredAssertionStatus(type.getName());
    }

    /** Returns the loader that the JVM is asked to load a class with. The JVM remembers each answer for as long as that loader lives. */
    public static @Nullable ClassLoader initiating(@Nullable ClassLoader loader) {
        return DetsimProject.loader != null && loader == DetsimProject.SYSTEM ? DetsimProject.loader : loader;
    }

    /** {@code ClassLoader.findLoadedClass}; null lets the loader look for itself. */
    public static @Nullable Class<?> findLoaded(ClassLoader loader, String name) {
        ClassLoader own = DetsimProject.loader;
        if (own == null || loader != DetsimProject.SYSTEM) {
            return null;
        }
        DetsimInputs.looksUp(name);
        return own.findLoadedClass(name);
    }

    /** {@code Unsafe.defineClass}; null lets the JDK go on. */
    public static @Nullable Class<?> define(Unsafe unsafe, @Nullable String name, byte[] bytes, int from, int length,
            @Nullable ClassLoader loader, ProtectionDomain domain) {
        if (DetsimProject.loader == null || loader != DetsimProject.SYSTEM) {
            return null;
        }
        ClassLoader definer = definerOfGenerated(loader, name);
        return definer == loader ? null : unsafe.defineClass(name, bytes, from, length, definer, domain);
    }

    /** A class that is generated into a library's package stays, and a later build could not define it differently. Mockito reuses its own. */
    static ClassLoader definerOfGenerated(ClassLoader loader, @Nullable String name) {
        ClassLoader definer = DetsimProject.definer(loader, name);
        if (DetsimProject.loader != null && definer == DetsimProject.SYSTEM
                && (name == null || !DetsimMockHooks.isMockClass(name))) {
            DetsimProject
                    .retire("a class was generated outside of the project's packages: ".concat(String.valueOf(name)));
        }
        return definer;
    }

    /** {@code Proxy.newProxyInstance}; null lets the JDK go on. */
    public static @Nullable Object newProxy(@Nullable ClassLoader loader, Class<?>[] interfaces,
            InvocationHandler handler) {
        return isProxyOfProject(loader, interfaces) ? Proxy.newProxyInstance(DetsimProject.loader, interfaces, handler)
                : null;
    }

    /** {@code Proxy.getProxyClass}; null lets the JDK go on. */
    @SuppressWarnings("deprecation")
    public static @Nullable Class<?> proxyClass(@Nullable ClassLoader loader, Class<?>[] interfaces) {
        return isProxyOfProject(loader, interfaces) ? Proxy.getProxyClass(DetsimProject.loader, interfaces) : null;
    }

    /** The proxy of an interface that is not public must have that interface's loader. */
    private static boolean isProxyOfProject(@Nullable ClassLoader loader, Class<?> @Nullable [] interfaces) {
        if (DetsimProject.loader == null || loader != DetsimProject.SYSTEM || interfaces == null) {
            return false;
        }
        boolean isOfProject = false;
        for (Class<?> type : interfaces) {
            if (type == null || (!DetsimProject.has(type) && !Modifier.isPublic(type.getModifiers()))) {
                return false;
            }
            isOfProject |= DetsimProject.has(type);
        }
        return isOfProject;
    }

    /** {@code Class.getClassLoader}, for JDK code that defines classes or decides which references keep a loader alive. */
    public static @Nullable ClassLoader realLoader(Class<?> type) {
        return type.getClassLoader0();
    }

    /** {@code Class.getModule}, for the same code. */
    public static Module realModule(Class<?> type) {
        Module visible = type.getModule();
        return DetsimProject.has(type) && !visible.isNamed() ? type.getClassLoader0().getUnnamedModule() : visible;
    }

    /** Head of {@code System.getProperty} and {@code Security.getProperty}. */
    public static void readsProperty(@Nullable String name) {
        Consumer<String> listener = DetsimProject.properties;
        DetsimWorld world = listener == null ? null : DetsimWorld.current();
        if (listener != null && world != null && name != null && world.isInitializing()) {
            DetsimMode.enterReal();
            try {
                listener.accept(name);
            } finally {
                DetsimMode.exitReal();
            }
        }
    }

    /** Head of {@code System.getProperty} with a default value. */
    public static void readsPropertyOrDefault(@Nullable String name, @Nullable String otherwise) {
        readsProperty(name);
    }

    /** Returns a message of the JVM as it reads if both classes that it names have one loader. */
    public static @Nullable String oneModule(@Nullable String message) {
        if (DetsimProject.loader == null || message == null) {
            return message;
        }
        DetsimMode.enterReal();
        try {
            return message.replaceFirst("\\((\\S+) is" + MODULE + "; (\\S+) is" + MODULE, "($1 and $2 are" + MODULE);
        } finally {
            DetsimMode.exitReal();
        }
    }
}

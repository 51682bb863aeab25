package java.lang;

import dev.detsim.hooks.Nullable;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Enumeration;
import java.util.Map;
import jdk.internal.misc.Unsafe;

/**
 * The hooks of Quarkus, which builds an application outside the worlds and loads it with class loaders of its own.
 *
 * <p>All worlds share these loaders. Only the first world that needs a class loads it, so a loader must leave no trace in the calling
 * world. It works in real mode, and with the static fields that it has outside the worlds.
 */
public final class DetsimQuarkusHooks {
    private static final String CLOSE_TASKS = "runtimeCloseTasks";

    private DetsimQuarkusHooks() {
    }

    /** Returns whether a simulated process calls a loader that no process has created, even in real mode. */
    public static boolean isShared(Object loader) {
        return DetsimHolderTable.current() != DetsimHolderTable.OUTSIDE && !DetsimLoaders.isMadeInWorld(loader);
    }

    /** {@code loadClass} of a shared loader. */
    public static Class<?> loadClass(Object loader, String name) throws ClassNotFoundException {
        return loadAndResolve(loader, name, false);
    }

    /** {@code loadClass} of a shared loader, as a child loader calls it. */
    public static Class<?> loadAndResolve(Object loader, String name, boolean resolve) throws ClassNotFoundException {
        Class<?> found;
        DetsimMode.enterOutside();
        try {
            found = ((ClassLoader) loader).loadClass(name, resolve);
        } finally {
            DetsimMode.exitOutside();
        }
        return DetsimDefinedClassHooks.own(found);
    }

    /** {@code getResource} of a shared loader. */
    public static @Nullable URL getResource(Object loader, String name) {
        DetsimMode.enterOutside();
        try {
            return ((ClassLoader) loader).getResource(name);
        } finally {
            DetsimMode.exitOutside();
        }
    }

    /** {@code getResources} of a shared loader. */
    public static Enumeration<URL> getResources(Object loader, String name) throws IOException {
        DetsimMode.enterOutside();
        try {
            return ((ClassLoader) loader).getResources(name);
        } finally {
            DetsimMode.exitOutside();
        }
    }

    /** {@code getResourceAsStream} of a shared loader. */
    public static @Nullable InputStream getResourceAsStream(Object loader, String name) {
        DetsimMode.enterOutside();
        try {
            return ((ClassLoader) loader).getResourceAsStream(name);
        } finally {
            DetsimMode.exitOutside();
        }
    }

    /** Returns true in a world, which must not change what the build has set up for the whole JVM. */
    public static boolean skips(Object receiver, Object argument) {
        return DetsimMode.inWorld();
    }

    /** Returns true in a world, which must not release what the build has created for all worlds. */
    public static boolean keepsBuild(Object receiver) {
        return DetsimMode.inWorld();
    }

    /** Gives a world its own copy of the object that starts the application, because that object collects what the stop must close. */
    public static @Nullable Object startupAction(@Nullable Object shared) throws ReflectiveOperationException {
        DetsimWorld world = DetsimWorld.current();
        if (world == null || shared == null) {
            return shared;
        }
        Object copy = Unsafe.getUnsafe().allocateInstance(shared.getClass());
        boolean hasCloseTasks = false;
        for (Field field : shared.getClass().getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers())) {
                DetsimModules.open(field).set(copy,
                        ownValue(world, field.getName(), DetsimModules.open(field).get(shared)));
                hasCloseTasks |= field.getName().equals(CLOSE_TASKS);
            }
        }
        if (!hasCloseTasks) {
            throw world.refuse("this version of Quarkus");
        }
        return copy;
    }

    /** Dev Services are servers that the build starts or configures outside the world. The build's own shutdown tasks stay outside too. */
    private static @Nullable Object ownValue(DetsimWorld world, String field, @Nullable Object value) {
        if ((field.equals("devServicesResults") && value instanceof Collection<?> services && !services.isEmpty())
                || (field.equals("devServicesProperties") && value instanceof Map<?, ?> settings
                        && !settings.isEmpty())) {
            throw world.refuse("a Quarkus Dev Service");
        }
        return switch (field) {
            case CLOSE_TASKS, "runtimeApplicationShutdownBuildItems" -> new ArrayList<>();
            case "devServicesStarted" -> true;
            default -> value;
        };
    }
}

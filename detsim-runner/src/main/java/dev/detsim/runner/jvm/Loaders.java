package dev.detsim.runner.jvm;

import dev.detsim.core.run.Worlds;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles.Lookup;
import java.lang.invoke.MethodType;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What class loaders of this JVM know, and mostly keep to themselves. Properties and arguments do not tell: tools start a JVM with
 * another class path than the one that they then name in {@code java.class.path}, and switch assertions on inside.
 */
public final class Loaders {
    private static final Lookup TRUSTED = Worlds.jdk();
    private static final Class<?> OF_THE_JDK = type("jdk.internal.loader.BuiltinClassLoader");
    private static final Class<?> PATH = type("jdk.internal.loader.URLClassPath");

    private Loaders() {
    }

    /** The files and folders where classes are looked for by this loader, and before it by those above it. */
    public static Stream<String> classPath(@Nullable ClassLoader loader) {
        var chain = new ArrayList<ClassLoader>();
        for (var one = loader; one != null; one = one.getParent()) {
            chain.addFirst(one);
        }
        return chain.stream().flatMap(one -> urls(one).stream()).flatMap(Loaders::file);
    }

    private static List<URL> urls(ClassLoader loader) {
        if (loader instanceof URLClassLoader open) {
            return List.of(open.getURLs());
        }
        var path = OF_THE_JDK.isInstance(loader) ? field(OF_THE_JDK, "ucp", PATH, loader) : null;
        return path == null ? List.of() : List.of((URL[]) call(method("getURLs"), path));
    }

    /** The value of a field of the JDK. */
    static @Nullable Object field(Class<?> owner, String name, Class<?> type, Object of) {
        try {
            return call(TRUSTED.findGetter(owner, name, type), of);
        } catch (ReflectiveOperationException other) {
            throw new IllegalStateException("this JDK has no [" + name + "] in " + owner, other);
        }
    }

    private static MethodHandle method(String name) {
        try {
            return TRUSTED.findVirtual(PATH, name, MethodType.methodType(URL[].class));
        } catch (ReflectiveOperationException other) {
            throw new IllegalStateException("this JDK has no [" + name + "] in " + PATH, other);
        }
    }

    private static Object call(MethodHandle handle, Object of) {
        try {
            return handle.invoke(of);
        } catch (Throwable impossible) {
            throw new IllegalStateException(handle + " of " + of, impossible);
        }
    }

    /** The path of a URL; nothing if it is no file. */
    static Stream<String> file(URL url) {
        try {
            return url.getProtocol().equals("file") ? Stream.of(Path.of(url.toURI()).toString()) : Stream.empty();
        } catch (URISyntaxException noFile) {
            return Stream.empty();
        }
    }

    private static Class<?> type(String name) {
        try {
            return Class.forName(name);
        } catch (ClassNotFoundException other) {
            throw new IllegalStateException("this JDK has no class [" + name + "]", other);
        }
    }
}

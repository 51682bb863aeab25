package dev.detsim.agent;

import java.io.InputStream;
import java.net.URL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The one place where detsim reads class files from class loaders. It loads no class and parses nothing.
 *
 * <p>A class name can be a binary name or an internal name. A null loader stands for the loaders of the JDK. The loader itself opens the
 * file, so it selects the version in a multi-release jar, manages its open jars, and can serve files from memory.
 *
 * <p>This class is compiled for Java 17, because the JUnit engine uses it before it checks the JVM's version. It uses no lambdas, because
 * the agent calls it while the JVM loads classes.
 */
@NullMarked
public final class ClassFileReader {
    private ClassFileReader() {
    }

    /**
     * Returns the class file of a loaded class, or null if it has none, as is usual for generated classes.
     *
     * @throws IllegalStateException if the file cannot be read
     */
    public static byte @Nullable [] read(Class<?> type) {
        // A loader asks its parent first, which may have another class of the same name. A named module does not.
        return read(type.getModule().isNamed() ? type.getModule() : null, type.getClassLoader(), type.getName());
    }

    /**
     * Returns the class file that a loader finds under a class name, or null if it finds none.
     *
     * @throws IllegalStateException if the file cannot be read
     */
    public static byte @Nullable [] read(@Nullable ClassLoader loader, String className) {
        return read(null, loader, className);
    }

    /** Returns the class file that a loader finds under a class name, or null if it finds none or fails to read it. */
    public static byte @Nullable [] tryRead(@Nullable ClassLoader loader, String className) {
        try {
            return read(loader, className);
        } catch (IllegalStateException unreadable) {
            return null;
        }
    }

    /** Returns the location of the class file that a loader finds under a class name, or null if it finds none. */
    public static @Nullable URL locate(@Nullable ClassLoader loader, String className) {
        return orJdk(loader).getResource(resourceName(className));
    }

    private static byte @Nullable [] read(@Nullable Module module, @Nullable ClassLoader loader, String className) {
        String resource = resourceName(className);
        try (InputStream in =
                module != null ? module.getResourceAsStream(resource) : orJdk(loader).getResourceAsStream(resource)) {
            return in == null ? null : in.readAllBytes();
        } catch (Throwable e) {
            // The loader may be application code, which can throw anything.
            throw new IllegalStateException("the class file of [" + className + "] cannot be read: " + e, e);
        }
    }

    private static ClassLoader orJdk(@Nullable ClassLoader loader) {
        return loader == null ? ClassLoader.getPlatformClassLoader() : loader;
    }

    private static String resourceName(String className) {
        return className.replace('.', '/') + ".class";
    }
}

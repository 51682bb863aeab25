package dev.detsim.tests.statics.made;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Set;

/** Makes classes of its own with the names of two others, as if it had generated them: it has no class file to show. */
public class MakingLoader extends ClassLoader {
    private static final Set<String> MADE = Set.of(Late.class.getName(), User.class.getName());

    /** A loader that has made nothing yet. */
    public MakingLoader() {
        super(MakingLoader.class.getClassLoader());
    }

    /** The class file of a class that is not made. */
    public static byte[] classFile(Class<?> type) {
        try (InputStream in =
                type.getResourceAsStream(type.getName().substring(type.getPackageName().length() + 1) + ".class")) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            if (loaded != null || !MADE.contains(name)) {
                return loaded != null ? loaded : super.loadClass(name, resolve);
            }
            byte[] classFile = classFile(name.equals(User.class.getName()) ? User.class : Late.class);
            return defineClass(name, classFile, 0, classFile.length);
        }
    }

    @Override
    public InputStream getResourceAsStream(String name) {
        return isMade(name) ? null : super.getResourceAsStream(name);
    }

    /** Whether a resource would be the class file of a class that this has made. */
    protected static boolean isMade(String resource) {
        return MADE.contains(resource.replace(".class", "").replace('/', '.'));
    }
}

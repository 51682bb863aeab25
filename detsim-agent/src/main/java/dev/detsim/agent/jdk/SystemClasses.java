package dev.detsim.agent.jdk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReader;
import java.lang.module.ModuleReference;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads the class files of the running JDK by their internal names, without patches and upgrades. It asks no class loader and no service
 * provider, so it can run while the JVM loads any class.
 */
public final class SystemClasses {
    private static final String BASE = "java.base";
    private static final String SUFFIX = ".class";
    private static final Map<String, ModuleReference> MODULES = byPackage();

    private SystemClasses() {
    }

    private static Map<String, ModuleReference> byPackage() {
        Map<String, ModuleReference> modules = new HashMap<>(); // never iterated
        for (ModuleReference module : ModuleFinder.ofSystem().findAll()) {
            for (String name : module.descriptor().packages()) {
                modules.put(name.replace('.', '/'), module);
            }
        }
        return modules;
    }

    private static @Nullable ModuleReference moduleOf(String className) {
        return MODULES.get(className.substring(0, Math.max(0, className.lastIndexOf('/'))));
    }

    /** Returns whether a class is in a package of the JDK. */
    public static boolean hasPackageOf(String className) {
        return moduleOf(className) != null;
    }

    /** Returns whether a class is in a package of {@code java.base}. */
    public static boolean isOfBase(String className) {
        ModuleReference module = moduleOf(className);
        return module != null && module.descriptor().name().equals(BASE);
    }

    /** Returns the names of all classes of {@code java.base}. */
    public static List<String> ofBase() {
        try (ModuleReader reader = ModuleFinder.ofSystem().find(BASE).orElseThrow().open()) {
            return reader.list().filter(file -> file.endsWith(SUFFIX) && file.contains("/"))
                    .map(file -> file.substring(0, file.length() - SUFFIX.length())).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a class file, or null if the JDK has none of this name. */
    public static byte @Nullable [] read(String className) {
        ModuleReference module = moduleOf(className);
        if (module == null) {
            return null;
        }
        try (ModuleReader reader = module.open()) {
            ByteBuffer buffer = reader.read(className.concat(SUFFIX)).orElse(null);
            if (buffer == null) {
                return null;
            }
            byte[] classFile = new byte[buffer.remaining()];
            buffer.get(classFile);
            reader.release(buffer);
            return classFile;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

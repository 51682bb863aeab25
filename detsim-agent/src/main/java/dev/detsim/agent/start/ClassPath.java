package dev.detsim.agent.start;

import dev.detsim.agent.ClassFileReader;
import java.io.File;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.util.jar.JarFile;
import jdk.internal.misc.VM;
import org.jspecify.annotations.Nullable;

/** The class path of the application. */
final class ClassPath {
    private static final String ATTACHES = "dev.detsim.core.run.Agents";
    private static volatile ClassLoader loader = ClassLoader.getSystemClassLoader();

    private static volatile @Nullable ClassLoader foreign;

    private ClassPath() {
    }

    /** A launcher may load detsim and the tests with a class loader of its own. The class that has started the agent shows which. */
    static void find(Instrumentation instrumentation) {
        for (Class<?> loaded : instrumentation.getAllLoadedClasses()) {
            if (loaded.getName().equals(ATTACHES) && loaded.getClassLoader() instanceof ClassLoader launcher) {
                loader = launcher;
            }
        }
        var system = ClassLoader.getSystemClassLoader();
        if (loader != system && loader.getParent() == ClassLoader.getPlatformClassLoader()) {
            foreign = system;
        }
    }

    /** Returns the class loader of detsim's core and of the tests. */
    static ClassLoader loader() {
        return loader;
    }

    /**
     * Returns whether a module's classes stay as they are. That is so for the JVM's class path if detsim runs in a loader that does not
     * delegate to the system class loader, and so has its own copy of each class.
     */
    static boolean isForeign(Module module) {
        return foreign != null && module.getClassLoader() == foreign && module.getLayer() == null;
    }

    /** Returns whether a class is in a jar that an option or another agent has added to the boot class path. It keeps its static fields. */
    static boolean isOfBootLoader(String className) {
        String jars = VM.getSavedProperty("jdk.boot.class.path.append");
        return jars != null && !jars.isEmpty() && ClassFileReader.locate(null, className) != null;
    }

    /** Whether there is such a resource, or a directory if the name ends with a slash. */
    static boolean has(String name) {
        return loader.getResource(name) != null || name.endsWith("/") && isInSomeJar(name);
    }

    /** Jars need no entries for directories. */
    private static boolean isInSomeJar(String directory) {
        for (String element : System.getProperty("java.class.path").split(File.pathSeparator)) {
            if (element.endsWith(".jar") && isIn(new File(element), directory)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isIn(File file, String directory) {
        try (JarFile jar = new JarFile(file, false)) {
            return jar.stream().anyMatch(entry -> entry.getName().startsWith(directory));
        } catch (IOException e) {
            return false;
        }
    }
}

package dev.detsim.agent.start;

import java.io.File;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.util.jar.JarFile;

/** The class path of the application. */
final class ClassPath {
    private static final String ATTACHES = "dev.detsim.core.run.Agents";
    private static volatile ClassLoader loader = ClassLoader.getSystemClassLoader();

    private ClassPath() {
    }

    /** A launcher may load detsim and the tests with a class loader of its own. The class that has started the agent shows which. */
    static void find(Instrumentation instrumentation) {
        for (Class<?> loaded : instrumentation.getAllLoadedClasses()) {
            if (loaded.getName().equals(ATTACHES) && loaded.getClassLoader() instanceof ClassLoader launcher) {
                loader = launcher;
            }
        }
    }

    /** Returns the class loader of detsim's core and of the tests. */
    static ClassLoader loader() {
        return loader;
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

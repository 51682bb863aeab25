package dev.detsim.agent.start;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.GregorianCalendar;
import org.jspecify.annotations.Nullable;

/**
 * A class loader that first uses a JDK class while the agent rewrites one of its own. In a JVM that has started from the cache, the rewriting
 * of that JDK class loads further ones.
 */
public final class NestedLoads extends ClassLoader {
    private static @Nullable Class<?> used;

    private NestedLoads() {
    }

    @Override
    public @Nullable InputStream getResourceAsStream(String name) {
        used = GregorianCalendar.class;
        return super.getResourceAsStream(name);
    }

    /** Defines the class in a file, prints the JDK class and the agent's failure, and ends without shutdown hooks. */
    public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        Class<?> startup = Class.forName("java.lang.DetsimStartup");
        ((Runnable) startup.getField("completion").get(null)).run();
        try (var in = new FileInputStream(arguments[0])) {
            byte[] classFile = in.readAllBytes();
            new NestedLoads().defineClass(null, classFile, 0, classFile.length);
        }
        ((Runnable) startup.getField("checkForMissedClasses").get(null)).run();
        System.out.println(used + " " + startup.getField("failure").get(null));
        Runtime.getRuntime().halt(0);
    }
}

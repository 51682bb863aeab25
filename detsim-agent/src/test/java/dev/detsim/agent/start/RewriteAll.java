package dev.detsim.agent.start;

import dev.detsim.agent.cache.JdkCache;
import java.io.FileInputStream;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Rewrites the JDK classes that a file lists, without loading them. It prints the classes that the rewriter has loaded and that were not in the
 * cache: the first use of such a class by a program would need the class itself.
 */
public final class RewriteAll {
    private RewriteAll() {
    }

    /** Prints one line. It uses few classes of the JDK, because a loaded class is hidden from the check. */
    public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        Object completion = Class.forName("java.lang.DetsimStartup").getField("completion").get(null);
        var instrumentation = (Instrumentation) field(completion, "instrumentation");
        var jdk = (JdkRewriter) field(field(completion, "rewriting"), "jdk");
        var cache = (JdkCache) field(jdk, "cache");
        Set<String> uncached = new HashSet<>();
        try (var in = new FileInputStream(arguments[0])) {
            for (String name : new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\n", -1)) {
                if (cache.get(name) == null) {
                    uncached.add(name);
                }
            }
        }
        for (String name : uncached) {
            jdk.find(name);
        }
        List<String> needed = new ArrayList<>();
        for (Class<?> loaded : instrumentation.getAllLoadedClasses()) {
            if (uncached.contains(loaded.getName().replace('.', '/'))) {
                needed.add(loaded.getName());
            }
        }
        System.out.println(needed);
    }

    private static Object field(Object owner, String name) throws ReflectiveOperationException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }
}

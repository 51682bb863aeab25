package dev.detsim.junit.host;

import dev.detsim.agent.ClassFileReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * The project's session listeners that use the session's store. They run again in each world, because a test must not share objects with other
 * seeds, and a forked JVM has no outer session. Other listeners belong to the build, and stay outside.
 */
final class SessionListeners {
    /** Found by the class initializer, which leaves no trace in the world that happens to run it. */
    private static final List<Class<? extends LauncherSessionListener>> STORING =
            storing(Thread.currentThread().getContextClassLoader());

    private SessionListeners() {
    }

    static List<Class<? extends LauncherSessionListener>> storing(ClassLoader loader) {
        return ServiceLoader.load(LauncherSessionListener.class, loader).stream()
                .<Class<? extends LauncherSessionListener>>map(ServiceLoader.Provider::type)
                .filter(type -> Stream.of(type.getNestMembers()).anyMatch(SessionListeners::usesStore)).toList();
    }

    private static boolean usesStore(Class<?> type) {
        byte[] classFile = ClassFileReader.read(type);
        return classFile != null
                && new String(classFile, StandardCharsets.ISO_8859_1).contains("NamespacedHierarchicalStore");
    }

    /** Returns a new instance of each. */
    static LauncherSessionListener[] create() {
        return STORING.stream().map(SessionListeners::create).toArray(LauncherSessionListener[]::new);
    }

    private static LauncherSessionListener create(Class<? extends LauncherSessionListener> type) {
        return ReflectionSupport.newInstance(type);
    }
}

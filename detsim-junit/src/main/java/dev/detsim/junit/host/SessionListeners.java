package dev.detsim.junit.host;

import dev.detsim.agent.ClassFileReader;
import dev.detsim.runner.jvm.launch.TestClassPath;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * The session listeners that run again in worlds. Those that use the session's store run in each world, because a test must not share objects with
 * other seeds, and a forked JVM has no outer session. The project's other listeners run in the joint run of all classes, where they see what
 * the tests have done. Listeners from libraries belong to the build, and stay outside.
 */
public final class SessionListeners {
    /** Found by the class initializer, which leaves no trace in the world that happens to run it. */
    private static final List<Class<? extends LauncherSessionListener>> ALL =
            ServiceLoader.load(LauncherSessionListener.class).stream()
                    .<Class<? extends LauncherSessionListener>>map(ServiceLoader.Provider::type)
                    .filter(type -> !type.getName().startsWith("dev.detsim.junit.")).toList();
    private static final List<Class<? extends LauncherSessionListener>> STORING =
            ALL.stream().filter(type -> Stream.of(type.getNestMembers()).anyMatch(SessionListeners::usesStore))
                    .toList();
    private static final List<Class<? extends LauncherSessionListener>> OWN =
            ALL.stream().filter(type -> TestClassPath.source(type).anyMatch(Files::isDirectory)).toList();

    private SessionListeners() {
    }

    /** Returns whether the project has written a session listener. */
    public static boolean hasOwn() {
        return !OWN.isEmpty();
    }

    private static boolean usesStore(Class<?> type) {
        byte[] classFile = ClassFileReader.read(type);
        return classFile != null
                && new String(classFile, StandardCharsets.ISO_8859_1).contains("NamespacedHierarchicalStore");
    }

    /** Returns a new instance of each listener that uses the store, and optionally of the project's other listeners. */
    static LauncherSessionListener[] create(boolean withOwn) {
        return ALL.stream().filter(type -> STORING.contains(type) || (withOwn && OWN.contains(type)))
                .map(SessionListeners::create).toArray(LauncherSessionListener[]::new);
    }

    private static LauncherSessionListener create(Class<? extends LauncherSessionListener> type) {
        return ReflectionSupport.newInstance(type);
    }
}

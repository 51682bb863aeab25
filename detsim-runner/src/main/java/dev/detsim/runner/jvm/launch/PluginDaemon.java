package dev.detsim.runner.jvm.launch;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The daemon of a test JVM to which a build plugin has given the agent. Without a daemon, such a JVM simulates by itself. All of its test runs
 * make the same choice and share one connection, because they write to the same result files.
 */
public final class PluginDaemon {
    /** The system property by which a plugin lists the options that it has added to the JVM, separated by spaces. It starts with {@link #AGENT}. */
    public static final String ADDED = "dev.detsim.launch.added";
    /** Stands for the agent in that list. */
    public static final String AGENT = "agent";

    private static boolean isDecided;
    private static @Nullable Connection connection;

    private PluginDaemon() {
    }

    /** Opens a host in the daemon; empty if the tests have to run in this JVM. */
    public static synchronized Optional<TestHost> open(String hostClass, Map<String, String> parameters, Class<?> test,
            Supplier<Work> work) throws Exception {
        if (!isDecided || (connection != null && !connection.isOpen())) {
            isDecided = true;
            connection = System.getProperty(ADDED) == null || TestHosts.isDebugged() ? null : connect(test, work.get());
        }
        // A test that runs without simulation may start a test run of its own while the daemon waits for it.
        return Optional.ofNullable(connection).filter(shared -> !shared.isBusy())
                .map(first -> new RemoteHost(() -> current(test, work), kept -> {
                }, hostClass, parameters));
    }

    /** A JVM that has died is replaced, so that only one test fails. */
    private static synchronized Connection current(Class<?> test, Supplier<Work> work) throws Exception {
        if (connection == null || !connection.isOpen()) {
            connection = child(test, work.get()).start("");
        }
        return connection;
    }

    private static @Nullable Connection connect(Class<?> test, Work work) throws Exception {
        return Daemons.areOn(work.options()) ? Daemons.connect(child(test, work), work).orElse(null) : null;
    }

    private static ChildJvm child(Class<?> test, Work work) throws Exception {
        return ChildJvm.like(Path.of(System.getProperty("java.home")), test).tuned(work);
    }
}

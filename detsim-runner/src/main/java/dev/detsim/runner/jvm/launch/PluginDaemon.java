package dev.detsim.runner.jvm.launch;

import dev.detsim.agent.DetsimAgent;
import dev.detsim.runner.common.plugin.RelayJvm;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The daemon of a test JVM that a build plugin has started. Without a daemon, that JVM simulates by itself if the plugin has given it the
 * agent, and in a child JVM if it is a {@link RelayJvm}. All of its test runs make the same choice and share one connection, because they write
 * to the same result files.
 */
public final class PluginDaemon {
    /** The system property by which a plugin lists the options that it has added to the JVM, separated by spaces. It starts with {@link #AGENT}. */
    public static final String ADDED = "dev.detsim.launch.added";
    /** Stands for the agent in that list, even if only the daemon gets it. */
    public static final String AGENT = "agent";

    private static boolean isDecided;
    private static @Nullable Connection connection;

    private PluginDaemon() {
    }

    /** Returns whether a plugin has left the agent out of this JVM, although its JDK could run simulations. */
    static boolean isRelay() {
        return System.getProperty(ADDED) != null && !DetsimAgent.isOnCommandLine() && TestHosts.isJdkSupported();
    }

    /** Opens a host in the daemon; empty if the tests have to run in this JVM. */
    public static synchronized Optional<TestHost> open(String hostClass, Map<String, String> parameters, Class<?> test,
            Supplier<Work> work) throws Exception {
        if (!isDecided || (connection != null && !connection.isOpen())) {
            isDecided = true;
            connection = System.getProperty(ADDED) == null || TestHosts.isDebugged() ? null : connect(test, work.get());
        }
        // A test that runs without simulation may start a test run of its own while the daemon waits for it.
        if (connection != null && connection.isBusy() && isRelay()) {
            return Optional.of(new RemoteHost(() -> child(test, work.get()).start(""), Connection::close, hostClass,
                    parameters));
        }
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
        var daemon = Daemons.areOn(work.options()) ? Daemons.connect(child(test, work), work).orElse(null) : null;
        return daemon == null && isRelay() ? child(test, work).start(work.file()) : daemon;
    }

    private static ChildJvm child(Class<?> test, Work work) throws Exception {
        return ChildJvm.like(Path.of(System.getProperty("java.home")), test).tuned(work);
    }
}

package dev.detsim.runner.jvm.launch;

import dev.detsim.agent.ClassFileReader;
import dev.detsim.agent.DetsimAgent;
import dev.detsim.agent.JdkVersion;
import dev.detsim.runner.common.plugin.OptionValues;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides where simulations run: in this JVM, in a child JVM or a daemon, or under a debugger in a separate class loader. */
public final class TestHosts {
    private static final String OPTION = "detsim.jdk";
    /** The connection of the last test run, by its description. Some build tools start a test run for each class. */
    private static final Map<List<String>, Connection> IDLE = new HashMap<>();

    private TestHosts() {
    }

    /** Returns whether this JVM's version can run simulations. */
    public static boolean isJdkSupported() {
        return JdkVersion.supports(Runtime.version().feature());
    }

    /**
     * Opens a host of the given class for one test run.
     *
     * @param test any of the test classes, which stands for their class path, Java version and assertion status
     * @param selected the methods of all simulations that will run
     */
    public static TestHost open(String hostClass, Map<String, String> parameters, Class<?> test, List<Method> selected)
            throws Throwable {
        var option = new OptionValues(List.of(parameters, System.getenv())).get(OPTION);
        var finder = new JdkFinder(System.getenv(), Path.of(System.getProperty("user.home")), Path.of("/"));
        var own = Path.of(System.getProperty("java.home"));
        var jdk = option.map(home -> JdkFinder.named(OPTION, home))
                .orElseGet(() -> isJdkSupported() ? own : finder.find(javaVersion(test)));
        boolean isOwn = isJdkSupported() && Files.isSameFile(jdk, own);
        if (isOwn && (DetsimAgent.isOnCommandLine() || PluginDaemon.isRelay()
                || isDebugged() && !SeparateLoader.isPossible(test))) {
            BareAgent.begin(given -> Work.ofSimulations(selected, parameters).tuning(given));
            var daemon = PluginDaemon.open(hostClass, parameters, test, () -> Work.ofSimulations(selected, parameters));
            return daemon.isPresent() ? daemon.get() : TestHost.create(hostClass, parameters);
        }
        if (isOwn && isDebugged()) {
            return open(List.of(), () -> SeparateLoader.start(test), hostClass, parameters);
        }
        if (isDebugged()) {
            System.err.println(
                    """
                            detsim: a debugger is attached to this JVM (JDK %d), but simulations run in a child JVM, so their breakpoints \
                            have no effect. To debug them, set the JDK of your run configuration to [%s]."""
                            .formatted(Runtime.version().feature(), jdk));
        }
        var work = Work.ofSimulations(selected, parameters);
        var child = ChildJvm.like(jdk, test).tuned(work);
        return open(Stream.concat(child.untuned().stream(), child.tuning().stream()).toList(), () -> {
            var daemon = Daemons.connect(child, work);
            return daemon.isPresent() ? daemon.get() : child.start(work.file());
        }, hostClass, parameters);
    }

    private static TestHost open(List<String> description, Callable<Connection> start, String hostClass,
            Map<String, String> parameters) {
        return new RemoteHost(() -> {
            var idle = take(description);
            return idle != null && idle.isOpen() ? idle : start.call();
        }, connection -> keep(description, connection), hostClass, parameters);
    }

    private static synchronized @Nullable Connection take(List<String> description) {
        return IDLE.remove(description);
    }

    private static synchronized void keep(List<String> description, Connection connection) {
        if (IDLE.putIfAbsent(description, connection) != null) {
            connection.close();
        }
    }

    static boolean isDebugged() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream().anyMatch(JvmArguments::isDebugger);
    }

    /** Returns the Java release that a class was compiled for. */
    private static int javaVersion(Class<?> type) {
        var file = ClassFileReader.read(type);
        return file == null ? 0 : (file[7] & 0xff) - 44;
    }
}

package dev.detsim.core.run;

import dev.detsim.core.secret.Secrets;
import dev.detsim.core.vm.Debugger;
import java.io.File;
import java.net.URISyntaxException;
import java.security.CodeSource;
import java.util.Optional;
import net.bytebuddy.agent.ByteBuddyAgent;
import org.jspecify.annotations.Nullable;

/** The agent of this JVM. It is there from the start, or attached when the first simulation begins. */
final class Agents {
    private static final String HOOKS = "java.lang.DetsimMode";
    private static final String AGENT = "dev.detsim.agent.DetsimAgent";
    /** The JVM's name for the loader of its class path. */
    private static final String CLASS_PATH = "app";
    /** The system property that the build plugins set. */
    private static final String PLUGIN = "dev.detsim.launch.added";
    private static volatile boolean present;

    private Agents() {
    }

    /** Whether the agent is in this JVM. */
    static boolean isPresent() {
        if (!present) {
            try {
                Class.forName(HOOKS, false, null);
                present = true;
            } catch (ClassNotFoundException e) {
                return false;
            }
        }
        return true;
    }

    /** Starts the agent that came with the JVM if it waits for that, or else attaches it if it is missing. */
    static synchronized void require() {
        modulePathError(Agents.class).ifPresent(error -> {
            throw new IllegalStateException(error);
        });
        if (!isPresent()) {
            come();
            EarlyClasses.note();
        }
        requireAccess(Agents.class.getClassLoader());
        Secrets.learnOpenedFilesWith(new OpenedSettings());
    }

    static Optional<String> modulePathError(Class<?> type) {
        return Optional.ofNullable(type.getModule().getName()).map("""
                the module [%s] is on the module path: expected detsim and JUnit on the class path. With Maven, add \
                -Dsurefire.useModulePath=false or -Dfailsafe.useModulePath=false. With Gradle, set \
                modularity.inferModulePath = false for the test task"""::formatted);
    }

    private static void come() {
        if (!wake()) {
            if (System.getProperty(PLUGIN) != null) {
                // A late agent could miss bugs that the same build finds in CI.
                throw new IllegalStateException(
                        "the build plugin has started this JVM without the detsim agent, because"
                                + " it expected all simulations to run in a daemon: add -Ddetsim.daemon=off");
            }
            File jar = jar();
            System.err.println("detsim: this JVM was started without -javaagent, attaching " + jar.getName());
            attach(jar);
            if (!isPresent()) {
                throw missing("it was attached, but did not start", null);
            }
            if (Debugger.isPresent() && EarlyClasses.exist()) {
                System.err.println(
                        "detsim: attaching the agent removed the breakpoints in classes that were already loaded. Set"
                                + " them again, or"
                                + " start the JVM with -javaagent:" + jar);
            }
        }
    }

    /** The agent opens the JDK to the class path, and to the one class loader whose copy of detsim has started it. */
    private static void requireAccess(ClassLoader own) {
        if (own != Started.loader() && Started.loader().getParent() == ClassLoader.getPlatformClassLoader()
                && CLASS_PATH.equals(own.getName())) {
            throw new IllegalStateException("the agent was attached for the separate class loader [" + Started.loader()
                    + "], and leaves the JVM's own class path as it is: debug this test apart from @Simulation tests, or start"
                    + " the JVM with -javaagent:<path of detsim-agent.jar>");
        }
        if (!CLASS_PATH.equals(own.getName()) && own != Started.loader()) {
            throw new IllegalStateException("detsim was loaded by [" + own
                    + "]: expected the system class loader. Put detsim on the JVM's own class path (java -cp), not on"
                    + " a launcher's. With Surefire, keep the defaults of forkCount and useSystemClassLoader");
        }
    }

    private static boolean wake() {
        try {
            return (boolean) Class.forName(AGENT, true, ClassLoader.getSystemClassLoader()).getMethod("wake")
                    .invoke(null);
        } catch (ClassNotFoundException e) {
            return false;
        } catch (ReflectiveOperationException e) {
            throw missing("it cannot be started", e);
        }
    }

    private static void attach(File jar) {
        try {
            ByteBuddyAgent.attach(jar, String.valueOf(ProcessHandle.current().pid()));
        } catch (RuntimeException e) {
            throw missing("it cannot be attached to this JVM (" + e.getMessage() + ")", e);
        }
    }

    private static File jar() {
        try {
            CodeSource source =
                    Class.forName(AGENT, false, Agents.class.getClassLoader()).getProtectionDomain().getCodeSource();
            File jar = new File(source.getLocation().toURI());
            File built = new File(jar.getParentFile(), "detsim-agent.jar");
            if (jar.isFile() || built.isFile()) {
                return jar.isFile() ? jar : built;
            }
            throw missing("[" + jar + "] is not the agent's jar", null);
        } catch (ClassNotFoundException | URISyntaxException e) {
            throw missing("detsim-agent is not on the class path", e);
        }
    }

    private static IllegalStateException missing(String why, @Nullable Exception cause) {
        return new IllegalStateException("the detsim agent is not running in this JVM, and " + why
                + ": start the JVM with -javaagent:<path of detsim-agent.jar>", cause);
    }

    /** A separate class, because the hooks exist only once the agent has started. */
    private static final class Started {
        static ClassLoader loader() {
            return DetsimStartup.loader;
        }
    }
}

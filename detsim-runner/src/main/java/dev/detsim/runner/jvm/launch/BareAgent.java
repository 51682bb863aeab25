package dev.detsim.runner.jvm.launch;

import dev.detsim.agent.DetsimAgent;
import dev.detsim.runner.common.plugin.Heartbeat;
import dev.detsim.runner.common.plugin.JvmTuning;
import dev.detsim.runner.common.plugin.WorkLength;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Stands in for a build plugin in a test JVM to which the user has given the agent. It names the JVM options of the plugins, and ends silences. */
public final class BareAgent {
    private static volatile boolean isInUse;
    private static volatile boolean isDiscovering;
    /** Present from the first discovery until the first tests run. */
    private static Optional<Heartbeat> discovery = Optional.empty();

    private BareAgent() {
    }

    /** Returns whether this is such a JVM, and it has found tests to simulate. */
    public static boolean isInUse() {
        return isInUse;
    }

    /**
     * Notes that this JVM will simulate, unless a plugin has started it. Returns whether this is the first such call.
     *
     * @param tuning returns the options that a plugin would add to the given ones
     */
    static synchronized boolean begin(Function<String, List<String>> tuning) {
        if (isInUse || !DetsimAgent.isOnCommandLine() || System.getProperty(PluginDaemon.ADDED) != null
                || System.getProperty(WorkLength.PROPERTY) != null || TestHosts.isDebugged()) {
            return false;
        }
        isInUse = true;
        var given = ManagementFactory.getRuntimeMXBean().getInputArguments();
        var missing = tuning.apply(String.join(" ", given)).stream().filter(option -> !given.contains(option)).toList();
        if (missing.stream().anyMatch(JvmTuning::choosesCompilerOrCollector)) {
            Daemons.say("detsim: to run these tests faster, add these JVM options beside -javaagent: "
                    + String.join(" ", missing));
        }
        return true;
    }

    /**
     * Notes the start of a discovery of plain tests. Build tools may run one for each class.
     *
     * @param period the time between two progress lines; zero for none
     */
    public static synchronized void startDiscovery(Map<String, String> parameters, Duration period) {
        isDiscovering = true;
        if (begin(given -> JvmTuning.ofSuite(given, Work.options(parameters), Optional.empty()))
                && period.toNanos() > 0) {
            discovery = Optional.of(new Heartbeat(period, time -> {
                if (isDiscovering) {
                    Daemons.say("detsim: finding the tests (" + time.toSeconds() + " s)");
                }
            }));
        }
    }

    /** Notes the end of a discovery. */
    public static void endDiscovery() {
        isDiscovering = false;
    }

    /** Leaves further progress lines to the runner. */
    public static synchronized void startTests() {
        discovery.ifPresent(Heartbeat::close);
        discovery = Optional.empty();
    }
}

package dev.detsim.runner.common.plugin;

import java.util.Map;
import java.util.regex.Pattern;

/** The settings that rule out a daemon. A build plugin knows them before it starts the test JVM. */
public final class DaemonRules {
    /** The option that turns daemons off or stops them. */
    public static final String OPTION = "detsim.daemon";
    /**
     * Arguments with which a JVM serves only one build. An agent may write at exit or keep classes in any state, unless it only offers its
     * instrumentation to Mockito, or is JaCoCo's. The others load the project's classes in ways that a daemon cannot undo.
     */
    private static final Pattern OF_ONE_BUILD = Pattern.compile(
            "-javaagent:(?![^=]*(detsim-agent|mockito-core|byte-buddy-agent)[^=/]*\\.jar).*|-agent(lib|path):.*|-Xrun.*"
                    + "|--(module-path|patch-module|upgrade-module-path).*|-Xbootclasspath.*|-Djava\\.system\\.class\\.loader=.*");

    private DaemonRules() {
    }

    /** Returns whether the options and the environment allow a daemon. */
    public static boolean areOn(OptionValues options, Map<String, String> environment) {
        return !ContinuousIntegration.isOn(environment) && (options.get(OPTION).isEmpty() || options.isOn(OPTION));
    }

    /** Returns whether a JVM with this argument can be a daemon. */
    public static boolean allows(String argument) {
        return !OF_ONE_BUILD.matcher(argument).matches() || Jacoco.appendsToFile(argument);
    }
}

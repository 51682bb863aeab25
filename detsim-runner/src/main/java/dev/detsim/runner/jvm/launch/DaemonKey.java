package dev.detsim.runner.jvm.launch;

import dev.detsim.runner.common.plugin.Knob;
import dev.detsim.runner.common.plugin.OptionValues;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32;

/**
 * The settings that two builds must have in common to share a daemon: the JDK, the JVM's options, the class path, the working directory, the
 * system properties, the environment and the {@link ProcessState}. Only the runner's options and a build tool's own values are left out. No
 * simulation sees those, and the daemon takes them from each build. The daemon itself checks the content of files.
 */
public record DaemonKey(List<String> lines) implements Serializable {
    private static final List<String> PROPERTY_PREFIXES = List.of("surefire.", "failsafe.", "maven.surefire.",
            "org.gradle.", "idea.", "dev.detsim.launch.", "dev.detsim.gradle.", "dev.detsim.summary",
            "dev.detsim.hunt.",
            BuildStart.PROPERTY);
    private static final List<String> PROPERTIES = List.of("test", "it.test", "it.failIfNoSpecifiedTests");
    private static final List<String> VARIABLES = List.of("_", "SHLVL", "OLDPWD", "MAVEN_CMD_LINE_ARGS");

    /** Returns the key of a build that would start this command. */
    static DaemonKey of(List<String> command, Map<String, String> properties, Map<String, String> environment) {
        var lines = new ArrayList<>(withoutOptionsOfBuild(command));
        for (var property : new TreeMap<>(properties).entrySet()) {
            if (!isPropertyOfBuild(property.getKey())) {
                lines.addAll(List.of("property", property.getKey(), property.getValue()));
            }
        }
        for (var variable : new TreeMap<>(environment).entrySet()) {
            if (!isVariableOfBuild(variable.getKey())) {
                lines.addAll(List.of("variable", variable.getKey(), variable.getValue()));
            }
        }
        // These options decide whether the agent gives each process its own loggers.
        var options = new OptionValues(List.of(properties, environment));
        lines.addAll(List.of(String.valueOf(options.simulatesPlainTests()), options.get("detsim.all").orElse(""),
                options.get("detsim.hunt").orElse("")));
        // Simulated processes have no standard input under Gradle.
        lines.add(String.valueOf(properties.containsKey("org.gradle.test.worker")));
        return new DaemonKey(lines);
    }

    /** Returns a copy that also has the state which a process inherits. */
    DaemonKey with(List<String> processState) {
        var all = new ArrayList<>(lines);
        all.addAll(processState);
        return new DaemonKey(all);
    }

    /** Returns a command without the system properties that each build sends anyway. */
    static List<String> withoutOptionsOfBuild(List<String> command) {
        var kept = new ArrayList<String>();
        for (String argument : command) {
            if (!argument.startsWith("-D") || !isPropertyOfBuild(argument.substring(2).split("=", 2)[0])) {
                kept.add(argument);
            }
        }
        return kept;
    }

    /** Returns whether a system property may differ between the builds of one daemon. */
    public static boolean isPropertyOfBuild(String name) {
        for (String prefix : PROPERTY_PREFIXES) {
            if (name.startsWith(prefix)) {
                return true;
            }
        }
        return PROPERTIES.contains(name) || Knob.isMeantBy(name);
    }

    /** Returns whether an environment variable may differ between the builds of one daemon. */
    public static boolean isVariableOfBuild(String name) {
        return VARIABLES.contains(name) || name.startsWith("JAVA_MAIN_CLASS_")
                || Knob.isMeantBy(name);
    }

    /** Returns a checksum for file names. A daemon compares the whole key, which is never stored, because it may hold secrets. */
    String checksum() {
        var sum = new CRC32();
        sum.update(String.join("\0", lines).getBytes(StandardCharsets.UTF_8));
        return Long.toString(sum.getValue(), Character.MAX_RADIX);
    }
}

package dev.detsim.tests.jvm;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/**
 * A shell in which a test runs Maven or Gradle. It does not inherit the settings of the Maven that runs the test.
 *
 * @param variables further environment variables
 */
public record BuildShell(Path directory, Map<String, String> variables) {
    /** The JVMs of such a build end before C2 would pay. With these options, the build takes about half the CPU time. */
    public static final String SHORT_LIVED = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC " + AnotherJvm.CODE_CACHE + " "
            + AnotherJvm.METASPACE + AnotherJvm.HUGE_PAGES.map(" "::concat).orElse("");

    /** Creates a shell without further variables. */
    public BuildShell(Path directory) {
        this(directory, Map.of());
    }

    /** Runs a command with {@code bash}, and returns its output. */
    public String run(String command) throws IOException, InterruptedException {
        var builder = new ProcessBuilder("bash", "-c", command).directory(directory.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("MAVEN_"));
        builder.environment().put("JAVA_TOOL_OPTIONS", SHORT_LIVED);
        builder.environment().putAll(variables);
        return ProcessResult.of(builder).output();
    }

    /** Returns whether a program is on the {@code PATH}. */
    public static boolean has(String program) throws IOException, InterruptedException {
        return ProcessResult.of(new ProcessBuilder("bash", "-c", "command -v \"$0\"", program)).status() == 0;
    }
}

package dev.detsim.spark;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.spark.launcher.JavaModuleOptions;

/** A JVM with this class path, whose lines can be waited for. */
final class Jvm implements AutoCloseable {
    private static final String JAVA = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    private static final String CLASSES = System.getProperty("java.class.path");
    private static final String AGENT =
            "-javaagent:" + Path.of("../../detsim-agent/target/detsim-agent.jar").toAbsolutePath();
    final Process process;
    private final BufferedReader lines;
    private final List<String> said = new ArrayList<>();

    private Jvm(ProcessBuilder builder) throws IOException {
        process = builder.redirectErrorStream(true).start();
        lines = process.inputReader();
    }

    /** One of Spark's own, which talks to this machine only. */
    static Jvm spark(Path home, List<String> options, String... arguments) throws IOException {
        var command = new ArrayList<>(List.of(JAVA, "-Xmx512m", "-XX:TieredStopAtLevel=1", "-cp", CLASSES));
        command.addAll(List.of(JavaModuleOptions.defaultModuleOptionArray()));
        command.addAll(options);
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command);
        builder.environment().putAll(Map.of("SPARK_HOME", home.toString(), "SPARK_SCALA_VERSION", "2.13",
                "SPARK_LOCAL_IP", "127.0.0.1"));
        return new Jvm(builder);
    }

    /** The command that runs a simulation, as users start it. */
    static List<String> simulation(Class<?> test, String... options) {
        return Stream.of(Stream.of(JAVA, "-XX:TieredStopAtLevel=1", AGENT, "-Ddetsim.failures=240"), Stream.of(options),
                Stream.of("-cp", CLASSES, test.getName()))
                .flatMap(words -> words).toList();
    }

    static Jvm of(List<String> command) throws IOException {
        return new Jvm(new ProcessBuilder(command));
    }

    /** The next line of this kind. */
    String line(Predicate<String> wanted) {
        try {
            for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                said.add(line);
                if (wanted.test(line)) {
                    return line;
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        throw new AssertionError("the JVM has ended without the expected line:\n" + String.join("\n", said));
    }

    /** All that it says until it ends. */
    String text() throws InterruptedException {
        lines.lines().forEach(said::add);
        process.waitFor();
        return String.join("\n", said);
    }

    /** As {@code kill -9} does. */
    void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }
}

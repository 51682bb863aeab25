package dev.detsim.spark;

import dev.detsim.tests.jvm.AnotherJvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.spark.launcher.JavaModuleOptions;

/** A JVM with this class path, whose lines can be waited for. */
final class Jvm implements AutoCloseable {
    final Process process;
    private final BufferedReader lines;
    private final List<String> said = new ArrayList<>();

    private Jvm(ProcessBuilder builder) throws IOException {
        process = builder.redirectErrorStream(true).start();
        lines = process.inputReader();
    }

    /** One of Spark's own, which talks to this machine only. */
    static Jvm spark(Path home, List<String> options, String main, String... arguments) throws IOException {
        return new Jvm(AnotherJvm.of(main, List.of(arguments)).options("-Xmx512m")
                .options(JavaModuleOptions.defaultModuleOptionArray()).options(options)
                .environment(Map.of("SPARK_HOME", home.toString(), "SPARK_SCALA_VERSION", "2.13", "SPARK_LOCAL_IP",
                        "127.0.0.1"))
                .builder());
    }

    /** The command that runs a simulation, as users start it. */
    static List<String> simulation(Class<?> test, String... options) {
        return AnotherJvm.of(test).withAgent().options("-Ddetsim.failures=240").options(options).command();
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

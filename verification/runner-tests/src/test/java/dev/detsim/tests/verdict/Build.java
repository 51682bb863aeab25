package dev.detsim.tests.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.runner.jvm.launch.PluginDaemon;
import dev.detsim.tests.jvm.AnotherJvm;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * A request to run tests. Each run writes its outputs to a new directory under {@code home}.
 *
 * @param tests   names of the form {@code Class} or {@code Class#method}
 * @param options settings such as {@code seeds=3}, without the prefix; the last value of an option wins
 */
record Build(Path home, List<String> tests, List<String> options) {
    /** The JVM option of a plugin that expects a daemon. Such a JVM gets no agent. */
    static final String RELAY = "-D" + PluginDaemon.ADDED + "=" + PluginDaemon.AGENT;
    /** The time after which a child JVM counts as hung. */
    private static final Duration HANG = Duration.ofMinutes(10);
    /** The same for a JVM that runs several builds. */
    private static final Duration HANG_OF_SEVERAL = Duration.ofMinutes(30);

    /** Selects some methods, or the whole class if there are none. Shrinking and the race detector are off. */
    static Build of(Path home, Class<?> type, String... methods) {
        return of(home, methods.length == 0 ? List.of(type.getName())
                : Stream.of(methods).map(method -> type.getName() + "#" + method).toList());
    }

    static Build of(Path home, List<String> tests) {
        return new Build(home, tests, List.of("explain=0", "races=off", "date=2026-01-15"));
    }

    Build with(String... more) {
        return with(List.of(more));
    }

    Build with(List<String> more) {
        return new Build(home, tests, Stream.concat(options.stream(), more.stream()).toList());
    }

    Build withBaseline(List<String> entries) throws IOException {
        return with("baseline=" + Files.write(Files.createTempFile(home, "baseline", ".txt"), entries));
    }

    /** Runs the tests with an empty baseline, and returns a build whose baseline has the printed entries. */
    Build acceptingFailures() throws Exception {
        return withBaseline(withBaseline(List.of()).run().newEntries());
    }

    /** Runs the tests in this JVM. */
    BuildResult run() throws Exception {
        Path directory = save();
        return BuildResult.read(directory, BuildMain.run(directory));
    }

    /** Runs the tests in this JVM, while {@link Triggers#isEdited} is true. */
    BuildResult runEdited() throws Exception {
        System.setProperty(Triggers.EDITED, "true");
        try {
            return run();
        } finally {
            System.clearProperty(Triggers.EDITED);
        }
    }

    BuildResult runInChildJvm(List<String> jvmOptions) throws Exception {
        return runInChildJvm(jvmOptions, List.of(this)).getFirst();
    }

    /** Runs the tests in a new JVM with this working directory. */
    BuildResult runIn(Path workingDirectory) throws Exception {
        Path directory = save();
        int status = AnotherJvm.of(BuildMain.class, directory.toString()).withAgent()
                .under("sh", "-c", "cd \"$0\" && exec \"$@\"", workingDirectory.toString()).limit(HANG).run().status();
        return BuildResult.read(directory, status);
    }

    /** Runs builds one after another in one new JVM. */
    static List<BuildResult> runInChildJvm(List<String> jvmOptions, List<Build> builds) throws Exception {
        return runInChildJvm(jvmOptions, Map.of(), builds);
    }

    /** Does the same with further environment variables. */
    static List<BuildResult> runInChildJvm(List<String> jvmOptions, Map<String, String> environment,
            List<Build> builds) throws Exception {
        var directories = new ArrayList<String>();
        for (var build : builds) {
            directories.add(build.save().toString());
        }
        var jvm = AnotherJvm.of(BuildMain.class, directories);
        var ended = (jvmOptions.contains(RELAY) ? jvm : jvm.withAgent()).options(jvmOptions).environment(environment)
                .limit(builds.size() == 1 ? HANG : HANG_OF_SEVERAL).run();
        var results = new ArrayList<BuildResult>();
        for (String directory : directories) {
            assertThat(Path.of(directory, "status.txt")).as("%s", ended.lines()).exists();
            results.add(BuildResult.read(Path.of(directory),
                    Integer.parseInt(Files.readString(Path.of(directory, "status.txt")))));
        }
        assertThat(ended.status()).as("the exit status after %s", ended.lines())
                .isEqualTo(results.stream().mapToInt(BuildResult::status).max().orElseThrow());
        return results;
    }

    /** Compiles a source file without public classes, and returns the JVM options that put it on the class path. */
    static List<String> compile(Path home, String source) throws IOException {
        Path file = Files.writeString(home.resolve("Samples.java"), """
                package sample;
                import static org.junit.jupiter.api.Assertions.*;
                import dev.detsim.Sim;
                import dev.detsim.junit.Simulation;
                import dev.detsim.tests.verdict.Triggers;
                import org.junit.jupiter.api.*;
                """ + source);
        String classes = Files.createDirectories(home.resolve("classes")).toString();
        String classPath = System.getProperty("java.class.path");
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-g", "-proc:none", "-cp", classPath,
                "-d", classes, file.toString())).isZero();
        return List.of("-cp", classes + File.pathSeparator + classPath);
    }

    private Path save() throws IOException {
        Path directory = Files.createTempDirectory(home, "build");
        Files.createDirectory(directory.resolve("table"));
        Files.write(directory.resolve("tests.txt"), tests);
        Files.write(directory.resolve("options.txt"), with("report=" + directory.resolve("report.json")).options());
        return directory;
    }
}

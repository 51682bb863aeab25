package dev.detsim.runner.jvm;

import dev.detsim.core.build.PerBuild;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.common.plugin.ProjectJvm;
import dev.detsim.runner.jvm.launch.JvmArguments;
import dev.detsim.runner.jvm.launch.NativeEncoding;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Runs a plain test without simulation in a JVM of its own, because the test may hang, exit or change static state. */
public final class PlainJvm {
    /** The time limit of a run that serves a comparison. */
    public static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String OUTPUT = "output";
    private static final Map<Run, Optional<Results>> RESULTS = PerBuild.map();

    private PlainJvm() {
    }

    /** The JDK and the libraries of a plain run. */
    public enum Setup {
        /** Those of the project's own build. */
        PROJECT,
        /** Those of this JVM, which a build plugin may have upgraded. */
        UPGRADED,
        /** The same, but {@code System.gc()} does nothing. */
        NO_COLLECTIONS,
        /** The project's own JDK, with the libraries of this JVM. */
        UPGRADED_LIBRARIES
    }

    private record Run(Subject subject, Setup setup, int round) {
    }

    /**
     * The results of a plain run.
     *
     * @param tests the tests and containers that passed or failed, by ID, each with its failure
     */
    public record Results(Map<String, Optional<Throwable>> tests) {
        /** Returns whether a test has run and passed. */
        public boolean passed(String test) {
            return tests.containsKey(test) && failure(test).isEmpty();
        }

        /** Returns the same tests with a key in place of each failure. */
        public <K> Map<String, Optional<K>> keys(Function<Throwable, K> key) {
            return tests.keySet().stream().collect(Collectors.toMap(test -> test, test -> failure(test).map(key)));
        }

        /** Returns the failure of a test. */
        public Optional<Throwable> failure(String test) {
            return tests.getOrDefault(test, Optional.empty());
        }
    }

    /** Returns the results of a plain run, without the upgrades if the tests can run that way; empty if the run does not finish. */
    public static Optional<Results> results(Subject subject, Properties system) {
        return Optional.of(Setup.PROJECT).filter(_ -> !upgrades(subject, system).isEmpty())
                .flatMap(setup -> results(subject, system, setup, 0, TIMEOUT))
                .or(() -> results(subject, system, Setup.UPGRADED, 0, TIMEOUT));
    }

    /** Returns the results of a plain run; empty if it does not finish within a minute and this time. A round runs again only if that time has cut it off. */
    public static synchronized Optional<Results> results(Subject subject, Properties system, Setup setup, int round,
            Duration time) {
        var run = new Run(subject, setup, round);
        if (!RESULTS.containsKey(run) && time.isPositive()) {
            var results = run(run, system, Collections.min(List.of(time, TIMEOUT)));
            if (results.isPresent() || time.compareTo(TIMEOUT) >= 0) {
                RESULTS.put(run, results);
            }
        }
        return RESULTS.getOrDefault(run, Optional.empty());
    }

    /** Runs a subject that has a {@link Subject#plainLaunch} as the project's build would, without a time limit, and then prints its output. */
    public static List<ProjectResult> runAsProject(Subject subject, Properties system, PrintStream out) {
        return inDirectory(subject, directory -> {
            var project = project(system).orElseGet(() -> new ProjectJvm(
                    ThisJvm.of(subject.type(), system).java().toString(), Runtime.version().feature(), List.of(),
                    List.of(), Map.of()));
            var run = new ProjectRun(project, subject.plainLaunch().orElseThrow(), directory);
            var output = directory.resolve(OUTPUT);
            var _ = finishes(prepare(run, subject, system).redirectOutput(output.toFile()),
                    Duration.ofNanos(Long.MAX_VALUE));
            Files.copy(output, out);
            return run.results().orElse(List.of());
        });
    }

    /** Returns the upgrades that {@link Setup#PROJECT} undoes; empty if there are none, or if the subject cannot run without detsim's classes. */
    public static List<String> upgrades(Subject subject, Properties system) {
        return project(system).filter(_ -> subject.plainLaunch().isPresent())
                .map(project -> project.upgrades(Runtime.version().feature())).orElse(List.of());
    }

    /** Returns the upgrades that {@link Setup#UPGRADED_LIBRARIES} keeps. */
    public static List<String> libraryUpgrades(Properties system) {
        return project(system).map(ProjectJvm::libraries).orElse(List.of());
    }

    /** The file can be gone if a replay script outlives a clean build. */
    private static Optional<ProjectJvm> project(Properties system) {
        var file = Optional.ofNullable(system.getProperty(ProjectJvm.PROPERTY)).map(Path::of).filter(Files::exists);
        try {
            return file.isEmpty() ? Optional.empty() : Optional.of(ProjectJvm.load(file.get()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Optional<Results> run(Run run, Properties system, Duration timeout) {
        var subject = run.subject();
        return inDirectory(subject, directory -> run.setup() == Setup.UPGRADED || run.setup() == Setup.NO_COLLECTIONS
                ? runUpgraded(run, ThisJvm.of(subject.type(), system), directory, timeout)
                : runOnOwnJdk(run, system, directory, timeout));
    }

    @FunctionalInterface
    private interface InDirectory<T> {
        T run(Path directory) throws IOException, ClassNotFoundException;
    }

    private static <T> T inDirectory(Subject subject, InDirectory<T> action) {
        try {
            Path directory = Files.createTempDirectory("detsim");
            try {
                return action.run(directory);
            } finally {
                try (var files = Files.walk(directory)) {
                    files.toList().reversed().forEach(file -> file.toFile().delete());
                }
            }
        } catch (IOException | ClassNotFoundException e) {
            throw new IllegalStateException("cannot run " + subject.spoken() + " in another JVM: " + e.getMessage(), e);
        }
    }

    private static Optional<Results> runUpgraded(Run run, ThisJvm here, Path directory, Duration timeout)
            throws IOException, ClassNotFoundException {
        var subject = run.subject();
        var arguments = arguments(subject, here);
        if (run.setup() == Setup.NO_COLLECTIONS) {
            arguments.add(arguments.lastIndexOf("-cp"), "-XX:+DisableExplicitGC");
        }
        arguments.addAll(JvmArguments.mainClass(PlainJvm.class));
        arguments.add(directory.toString());
        Files.write(directory.resolve("args"), NativeEncoding.encode(JvmArguments.file(arguments)));
        Files.write(directory.resolve("subject"), Codec.encoded(subject));
        Path failures = directory.resolve("failures");
        return finishes(new ProcessBuilder(here.java().toString(), "@" + directory.resolve("args")), timeout)
                && Files.exists(failures) ? Optional.of(Codec.stored(Files.readAllBytes(failures), Results.class))
                        : Optional.empty();
    }

    private static Optional<Results> runOnOwnJdk(Run wanted, Properties system, Path directory, Duration timeout)
            throws IOException {
        var project = project(system).orElseThrow();
        var run = new ProjectRun(wanted.setup() == Setup.PROJECT ? project : project.withUpgradedLibraries(),
                wanted.subject().plainLaunch().orElseThrow(), directory);
        return !finishes(prepare(run, wanted.subject(), system), timeout) ? Optional.empty()
                : run.results().map(all -> new Results(all.stream().filter(ended -> !ended.isSkipped())
                        .collect(Collectors.toMap(ProjectResult::id, ProjectResult::thrown, (_, last) -> last))));
    }

    private static ProcessBuilder prepare(ProjectRun run, Subject subject, Properties system) throws IOException {
        var here = ThisJvm.of(subject.type(), system);
        var arguments = arguments(subject, here);
        return run.prepare(subject.type(), arguments.subList(0, arguments.lastIndexOf("-cp")), here);
    }

    /** Returns the options, followed by the class path. */
    private static List<String> arguments(Subject subject, ThisJvm here) {
        var arguments = new ArrayList<>(JvmCommand.replay(here, List.of()));
        // The result must not depend on the agent, which keeps class loaders reachable even outside a simulation.
        arguments.removeIf(argument -> argument.matches("-javaagent:.*detsim-agent[^/\\\\]*\\.jar(=.*)?"));
        arguments.addFirst(subject.type().desiredAssertionStatus() ? "-ea" : "-da");
        return arguments;
    }

    private static boolean finishes(ProcessBuilder builder, Duration timeout) throws IOException {
        if (builder.redirectOutput().equals(ProcessBuilder.Redirect.PIPE)) {
            builder.redirectOutput(ProcessBuilder.Redirect.DISCARD);
        }
        builder.redirectErrorStream(true).environment().keySet().removeAll(JvmArguments.VARIABLES);
        Process jvm = builder.start();
        try {
            return jvm.waitFor(timeout);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            jvm.descendants().forEach(ProcessHandle::destroyForcibly);
            jvm.destroyForcibly();
        }
    }

    /** Runs the subject in the given directory, and writes its failures there. The JVM ends with its parent. */
    public static void main(String[] arguments) throws IOException, ClassNotFoundException {
        ProcessHandle.current().parent().ifPresent(parent -> {
            var _ = parent.onExit().thenRun(() -> Runtime.getRuntime().halt(1));
        });
        Path directory = Path.of(arguments[0]);
        var subject = (Subject) Codec.decoded(Files.readAllBytes(directory.resolve("subject")));
        Files.write(directory.resolve("failures"), Codec.encoded(new Results(subject.runPlainly())));
        System.exit(0);
    }
}

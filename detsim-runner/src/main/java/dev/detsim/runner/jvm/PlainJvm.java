package dev.detsim.runner.jvm;

import dev.detsim.runner.launch.JvmArguments;
import dev.detsim.runner.launch.NativeEncoding;
import dev.detsim.runner.sweep.FailureKey;
import dev.detsim.runner.sweep.Subject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/** Runs a plain test without simulation in a JVM of its own, because the test may hang, exit or change static state. */
public final class PlainJvm {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Map<Subject, Optional<Results>> RESULTS = new HashMap<>();

    private PlainJvm() {
    }

    /**
     * The results of a plain run.
     *
     * @param tests the tests and containers that passed or failed, by ID, each with its failure
     */
    public record Results(Map<String, Optional<FailureKey>> tests) {
        /** Returns whether a test has run and passed. */
        public boolean passed(String test) {
            return tests.containsKey(test) && failure(test).isEmpty();
        }

        /** Returns the failure of a test. */
        public Optional<FailureKey> failure(String test) {
            return tests.getOrDefault(test, Optional.empty());
        }
    }

    /** Returns the results of a plain run; empty if the run does not finish. Each subject runs only once. */
    public static synchronized Optional<Results> results(Subject subject, Properties system) {
        return RESULTS.computeIfAbsent(subject, _ -> run(subject, system));
    }

    private static Optional<Results> run(Subject subject, Properties system) {
        try {
            Path directory = Files.createTempDirectory("detsim");
            try {
                return run(subject, ThisJvm.of(subject.type(), system), directory);
            } finally {
                Stream.of("args", "subject", "failures", "").forEach(name -> directory.resolve(name).toFile().delete());
            }
        } catch (IOException | ClassNotFoundException e) {
            throw new IllegalStateException("cannot run " + subject.spoken() + " in another JVM: " + e.getMessage(), e);
        }
    }

    private static Optional<Results> run(Subject subject, ThisJvm here, Path directory)
            throws IOException, ClassNotFoundException {
        var arguments = new ArrayList<>(JvmCommand.replay(here, List.of()));
        // The result must not depend on the agent, which keeps class loaders reachable even outside a simulation.
        arguments.removeIf(argument -> argument.matches("-javaagent:.*detsim-agent[^/\\\\]*\\.jar(=.*)?"));
        arguments.addFirst(subject.type().desiredAssertionStatus() ? "-ea" : "-da");
        arguments.addAll(JvmArguments.mainClass(PlainJvm.class));
        arguments.add(directory.toString());
        Files.write(directory.resolve("args"), NativeEncoding.encode(JvmArguments.file(arguments)));
        Files.write(directory.resolve("subject"), Codec.encoded(subject));
        var builder = new ProcessBuilder(here.java().toString(), "@" + directory.resolve("args"))
                .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.environment().keySet().removeAll(JvmArguments.VARIABLES);
        Process jvm = builder.start();
        try {
            Path failures = directory.resolve("failures");
            return jvm.waitFor(TIMEOUT) && Files.exists(failures)
                    ? Optional.of(Codec.stored(Files.readAllBytes(failures), Results.class))
                    : Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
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

package dev.detsim.runner.jvm.launch;

import dev.detsim.agent.DetsimAgent;
import dev.detsim.runner.common.plugin.DaemonRules;
import dev.detsim.runner.common.plugin.Jacoco;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Starts a JVM that has the agent, and otherwise the arguments and the class path of this one. The child reads requests from its standard
 * input, and exits when that is closed, even if this JVM was killed.
 *
 * @param untuned the launcher and its arguments, up to the main class
 * @param tuning  further options, which change only the speed of a run
 */
record ChildJvm(List<String> untuned, List<String> tuning) {
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(10);
    /** Arguments that belong to one JDK build, or that JDK 25 rejects. */
    private static final Pattern OF_THIS_JDK = Pattern.compile(
            "-XX:(SharedArchiveFile|AOTCache)=.*|-Djava\\.security\\.manager.*|--illegal-access.*|-Djdk\\.module\\.main.*");
    /** The test JVM of a build tool can outlive a build that was killed, and the child must not. */
    private static final Optional<ProcessHandle> BUILD = build();

    /** Returns the nearest JVM among the ancestors of this one, if this is a test JVM of Maven or Gradle. */
    private static Optional<ProcessHandle> build() {
        boolean isForked = Stream.of("surefire.real.class.path", "org.gradle.test.worker")
                .anyMatch(System.getProperties()::containsKey);
        return Stream
                .iterate(ProcessHandle.current().parent(), parent -> isForked && parent.isPresent(),
                        parent -> parent.flatMap(ProcessHandle::parent))
                .flatMap(Optional::stream)
                .filter(process -> process.info().command().orElse("").matches(".*java(\\.exe)?")).findFirst();
    }

    /** Describes a child on the JDK in {@code home}, for tests such as {@code test}. */
    static ChildJvm like(Path home, Class<?> test) throws IOException {
        var command = new ArrayList<>(List.of(JdkFinder.launcher(home).toString(), "-XX:+IgnoreUnrecognizedVMOptions"));
        if (hasOldByteBuddy(test.getClassLoader())) {
            command.add("-Dnet.bytebuddy.experimental=true");
        }
        if (test.desiredAssertionStatus()) {
            command.add("-ea"); // Surefire enables assertions on the class loader, without an argument.
        }
        // A plugin has tuned this JVM for one command, and a daemon must not depend on that.
        var added = List.of(System.getProperty(PluginDaemon.ADDED, "").split(" ", -1));
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream().filter(JvmArguments::isInherited)
                .filter(argument -> !added.contains(argument))
                .filter(argument -> !OF_THIS_JDK.matcher(argument).matches()).map(Jacoco::withExclusions)
                .forEach(command::add);
        if (!DetsimAgent.isOnCommandLine()) {
            command.add("-javaagent:" + agent());
        }
        command.add("-cp");
        command.add(
                TestClassPath.of(test).stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)));
        return new ChildJvm(command, List.of());
    }

    /** Returns a copy with the collector, the compiler and the instrumentation for some work. */
    ChildJvm tuned(Work work) {
        return new ChildJvm(untuned, work.tuning(String.join(" ", untuned.subList(0, untuned.size() - 1))));
    }

    /** Returns the argument that keeps it from being a daemon. Its value is left out, because it can be long or secret. */
    Optional<String> argumentOfOneBuild() {
        return untuned.stream().filter(argument -> !DaemonRules.allows(argument))
                .map(argument -> argument.split("=", 2)[0]).findFirst()
                .or(() -> HostMain.class.getModule().isNamed() ? Optional.of("--module-path") : Optional.empty());
    }

    /** Returns whether the project's Byte Buddy, which Mockito uses, refuses JDK 25 by default. */
    private static boolean hasOldByteBuddy(ClassLoader loader) {
        try {
            return Stream.of(Class.forName("net.bytebuddy.ClassFileVersion", false, loader).getFields())
                    .noneMatch(field -> field.getName().equals("JAVA_V25"));
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    /** In a build that has detsim as a module, the class path has the agent's classes, and the jar is beside them. */
    private static Path agent() {
        return TestClassPath.source(DetsimAgent.class)
                .flatMap(source -> Stream.of(source, source.resolveSibling("detsim-agent.jar")))
                .filter(Files::isRegularFile)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the jar of detsim-agent is not on the class path:"
                        + " add it, or start the JVM with -javaagent:<path of detsim-agent.jar>"));
    }

    /** Starts the child, which lives until this JVM or its build ends. */
    Connection start(String workFile) throws IOException {
        var main = new ArrayList<>(JvmArguments.mainClass(HostMain.class));
        main.add(workFile);
        var process = launch(untuned, main, UnaryOperator.identity());
        var printed = new LastLines();
        var responses = FramedStreams.reader(process.getInputStream(), line -> {
            printed.add(line);
            System.err.println(line);
        });
        var connection = new Connection(responses, process.getOutputStream(),
                () -> describeEnd("the child JVM that runs simulations [" + untuned.get(0) + "]", Optional.of(process))
                        + printed);
        endWithBuild(connection, Optional.of(process));
        return connection;
    }

    /** Starts a JVM with this tuning. Its main class gets the name of its argument file as a last argument, and must delete that file. */
    Process launch(List<String> command, List<String> main, UnaryOperator<ProcessBuilder> streams) throws IOException {
        if (BUILD.filter(build -> !build.isAlive()).isPresent()) {
            throw new IllegalStateException("the build that started these tests has ended");
        }
        var file = argumentFile(Stream.concat(tuning.stream(), command.stream().skip(1)).toList());
        try {
            var builder = new ProcessBuilder(new ArrayList<>(List.of(command.get(0), "@" + file)));
            builder.command().addAll(main);
            builder.command().add(file.toString());
            builder.environment().keySet().removeAll(JvmArguments.VARIABLES);
            MemoryLimit.checkBeforeLaunch();
            var process = streams.apply(builder.redirectErrorStream(true)).start();
            file.toFile().deleteOnExit(); // In case the JVM does not start.
            return process;
        } catch (IOException e) {
            Files.deleteIfExists(file);
            throw e;
        }
    }

    private static Path argumentFile(List<String> arguments) throws IOException {
        Path file = null;
        try {
            file = Files.createTempFile("detsim", ".args");
            return Files.write(file, NativeEncoding.encode(JvmArguments.file(arguments)));
        } catch (IOException e) {
            if (file != null) {
                Files.deleteIfExists(file);
            }
            throw new IOException(
                    ("cannot start a JVM for simulations: expected a writable directory with free space in"
                            + " [%s] (%s). Free some space, or set java.io.tmpdir to another directory")
                            .formatted(System.getProperty("java.io.tmpdir"), e.getMessage()),
                    e);
        }
    }

    /** Says how a JVM has ended. Only the JVM that has started it knows its status. */
    static String describeEnd(String name, Optional<Process> process) throws InterruptedException {
        if (process.isEmpty()) {
            return name + " has exited";
        }
        process.get().waitFor(EXIT_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        return name + " exited with status " + process.get().destroyForcibly().waitFor();
    }

    /** Closes a connection when this JVM or its build ends, and then ends the process, if one is given. */
    @SuppressWarnings("FutureReturnValueIgnored")
    static void endWithBuild(Connection connection, Optional<Process> process) {
        BUILD.ifPresent(build -> build.onExit().thenRun(connection::close));
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(process, connection), "detsim-child-exit"));
    }

    /** Gives the child time for its shutdown hooks, which save the agent's cache and coverage data. */
    private static void stop(Optional<Process> process, Connection connection) {
        try {
            connection.closeAndDrain(EXIT_TIMEOUT);
            if (process.isPresent()) {
                process.get().waitFor(EXIT_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            process.ifPresent(Process::destroyForcibly);
        }
    }
}

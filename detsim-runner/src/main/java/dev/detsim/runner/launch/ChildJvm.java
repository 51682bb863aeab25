package dev.detsim.runner.launch;

import dev.detsim.agent.DetsimAgent;
import dev.detsim.runner.upgrade.Jacoco;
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
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Starts a JVM that has the agent, and otherwise the arguments and the class path of this one. The child reads requests from its standard
 * input, and exits when that is closed, even if this JVM was killed.
 *
 * @param command the launcher and its arguments
 */
record ChildJvm(List<String> command) {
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
    static ChildJvm like(Path home, Class<?> test, boolean isShort, boolean isCheaperWithC1) throws IOException {
        var command = new ArrayList<>(List.of(JdkFinder.launcher(home).toString(), "-XX:+IgnoreUnrecognizedVMOptions"));
        if (hasOldByteBuddy(test.getClassLoader())) {
            command.add("-Dnet.bytebuddy.experimental=true");
        }
        if (test.desiredAssertionStatus()) {
            command.add("-ea"); // Surefire enables assertions on the class loader, without an argument.
        }
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream().filter(JvmArguments::isInherited)
                .filter(argument -> !OF_THIS_JDK.matcher(argument).matches()).map(Jacoco::withExclusions)
                .forEach(command::add);
        command.addAll(JvmTuning.options(String.join(" ", command),
                isShort, isCheaperWithC1));
        if (!DetsimAgent.isOnCommandLine()) {
            command.add("-javaagent:" + agent());
        }
        command.add("-cp");
        command.add(
                TestClassPath.of(test).stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)));
        command.addAll(JvmArguments.mainClass(HostMain.class));
        return new ChildJvm(command);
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
    @SuppressWarnings("FutureReturnValueIgnored")
    Connection start(boolean wantsSpare, String workFile) throws IOException {
        if (BUILD.filter(build -> !build.isAlive()).isPresent()) {
            throw new IllegalStateException("the build that started these tests has ended");
        }
        var arguments = Files.createTempFile("detsim", ".args");
        // The child deletes the file, unless it does not start.
        Files.write(arguments, NativeEncoding.encode(JvmArguments.file(command.subList(1, command.size()))));
        var builder =
                new ProcessBuilder(command.get(0), "@" + arguments, arguments.toString(), String.valueOf(wantsSpare),
                        workFile)
                        .redirectErrorStream(true);
        builder.environment().keySet().removeAll(JvmArguments.VARIABLES);
        MemoryLimit.checkBeforeLaunch();
        var process = builder.start();
        var printed = new LastLines();
        var responses = FramedStreams.reader(process.getInputStream(), line -> {
            printed.add(line);
            System.err.println(line);
        });
        var connection = new Connection(responses, process.getOutputStream(), () -> {
            process.waitFor(EXIT_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            Files.deleteIfExists(arguments);
            return "the child JVM that runs simulations [%s] exited with status %d%s".formatted(command.get(0),
                    process.destroyForcibly().waitFor(), printed);
        });
        BUILD.ifPresent(build -> build.onExit().thenRun(connection::close));
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(process, connection), "detsim-child-exit"));
        return connection;
    }

    /** Gives the child time for its shutdown hooks, which save the agent's cache and coverage data. */
    private static void stop(Process process, Connection connection) {
        try {
            connection.closeAndDrain(EXIT_TIMEOUT);
            process.waitFor(EXIT_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            process.destroyForcibly();
        }
    }
}

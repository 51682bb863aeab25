package dev.detsim.runner.jvm;

import dev.detsim.runner.jvm.launch.JvmArguments;
import dev.detsim.runner.jvm.launch.MemoryLimit;
import dev.detsim.runner.jvm.launch.NativeEncoding;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Starts processes that are like this JVM. */
public final class ChildProcesses implements SeedProcesses {
    /** It gives a sign every {@link ChildMain#PULSE}: so long a silence is no matter of load. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    /** While a debugger holds it, it gives none. */
    private static final Duration A_DAY = Duration.ofDays(1);
    private static final String ARGUMENTS = "args";
    private static final int LONGEST = 70;
    private static final String NOT_STARTED =
            """
                    cannot fork a JVM with [%s]: expected a java executable that starts with the options of this JVM. \
                    Cause: %s""";

    private final Properties system;
    private final Printed printed;

    /**
     * Processes like this one.
     *
     * @param system  the system properties of this JVM
     * @param printed is told what they print, if it is to be printed
     */
    public ChildProcesses(Properties system, Printed printed) {
        this.system = system;
        this.printed = printed;
    }

    /**
     * Where lines go that they print.
     *
     * @param out those of their standard output
     * @param err those of their standard error
     */
    public record Printed(Consumer<String> out, Consumer<String> err) {
        static final Printed NOWHERE = new Printed(_ -> {
        }, _ -> {
        });
    }

    @Override
    public SeedProcess start(Class<?> test, Conditions conditions) {
        var here = ThisJvm.of(test, system);
        try {
            var process = process(here, conditions);
            process.tell(JvmCommand.settings(here, conditions));
            return process;
        } catch (IOException impossible) {
            throw new UncheckedIOException(NOT_STARTED.formatted(here.java(), impossible.getMessage()), impossible);
        }
    }

    /** The launcher reads its argument file before the JVM says anything: then the files go, at the latest with the process. */
    private ChildProcess process(ThisJvm here, Conditions conditions) throws IOException {
        var folder = Files.createTempDirectory(temporary(), "detsim");
        var arguments = folder.resolve(ARGUMENTS);
        var socket = folder.resolve("line");
        var door = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket));
        Files.write(arguments, NativeEncoding.encode(
                JvmArguments.file(JvmCommand.arguments(here, conditions, ChildMain.class, socket.toString()))));
        var builder = new ProcessBuilder(here.java().toString(), "@" + arguments);
        builder.environment().keySet().removeAll(JvmArguments.VARIABLES);
        MemoryLimit.checkBeforeLaunch();
        var process = builder.start();
        Runnable cleanUp = () -> deleteFiles(socket);
        process.onExit().thenRun(cleanUp);
        return new ChildProcess(process, door, cleanUp, conditions.isDebugged() ? A_DAY : PATIENCE,
                conditions.use().printed() ? printed : Printed.NOWHERE);
    }

    /** The name of a socket has 107 bytes at most. */
    private Path temporary() {
        var usual = system.getProperty("java.io.tmpdir");
        return Path.of(usual.getBytes(StandardCharsets.UTF_8).length > LONGEST ? "/tmp" : usual);
    }

    /** Deletes the socket of a child, its argument file, and their directory. */
    static void deleteFiles(Path socket) {
        Stream.of(socket.resolveSibling(ARGUMENTS), socket, socket.getParent()).forEach(file -> file.toFile().delete());
    }
}

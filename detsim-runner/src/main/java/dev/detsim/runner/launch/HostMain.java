package dev.detsim.runner.launch;

import java.io.ByteArrayOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** The main class of a {@link ChildJvm}. */
final class HostMain {
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(5);

    private HostMain() {
    }

    /** Deletes the argument file {@code arguments[0]}, serves the parent JVM, and exits with it. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        var server = new HostServer(System.in, FramedStreams.writer(new FileOutputStream(FileDescriptor.out)));
        Files.delete(Path.of(arguments[0]));
        var standardError = System.err;
        System.setIn(InputStream.nullInputStream());
        System.setOut(new PrintStream(new Relay(server, false), true, StandardCharsets.UTF_8));
        System.setErr(new PrintStream(new Relay(server, true), true, StandardCharsets.UTF_8));
        try {
            server.run();
        } catch (RuntimeException | Error e) {
            standardError.println(e); // The parent quotes the last lines of this stream.
            exit(1);
        }
        exit(0);
    }

    private static void exit(int status) throws InterruptedException {
        new Thread(() -> System.exit(status), "detsim-exit").start();
        Thread.sleep(SHUTDOWN_TIMEOUT.toMillis());
        Runtime.getRuntime().halt(status);
    }

    /** Sends output to the parent whenever it ends in an ASCII character, so that no character is split. */
    private static final class Relay extends ByteArrayOutputStream {
        private final HostServer server;
        private final boolean isError;

        Relay(HostServer server, boolean isError) {
            this.server = server;
            this.isError = isError;
        }

        @Override
        public synchronized void flush() {
            if (count > 0 && buf[count - 1] >= 0) {
                server.send(new HostMessage.Output(isError, toString(StandardCharsets.UTF_8)));
                reset();
            }
        }
    }
}

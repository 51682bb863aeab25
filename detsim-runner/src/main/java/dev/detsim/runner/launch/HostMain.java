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
        System.setIn(InputStream.nullInputStream());
        System.setOut(new PrintStream(new Relay(server, false), true, StandardCharsets.UTF_8));
        System.setErr(new PrintStream(new Relay(server, true), true, StandardCharsets.UTF_8));
        try {
            server.run();
        } finally {
            new Thread(() -> System.exit(0), "detsim-exit").start();
            Thread.sleep(SHUTDOWN_TIMEOUT.toMillis());
            Runtime.getRuntime().halt(0);
        }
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

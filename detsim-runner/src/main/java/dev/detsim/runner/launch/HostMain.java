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
import java.util.concurrent.atomic.AtomicBoolean;

/** The main class of a {@link ChildJvm}. */
public final class HostMain {
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(5);
    private static final AtomicBoolean WANTS_SPARE = new AtomicBoolean();

    private HostMain() {
    }

    /** Deletes the argument file {@code arguments[0]}, serves the parent JVM, and exits with it. {@code arguments[1]} asks for a spare JVM, and
     * {@code arguments[2]} is the file of a {@link WorkLength}. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        var server = new HostServer(System.in, FramedStreams.writer(new FileOutputStream(FileDescriptor.out)));
        Files.delete(Path.of(arguments[0]));
        WANTS_SPARE.set(Boolean.parseBoolean(arguments[1]));
        WorkLength.recordAtExit(arguments[2]);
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

    /** Returns true once if this is a child JVM whose parent expects that it will soon need another JVM. */
    public static boolean takeRequestForSpare() {
        return WANTS_SPARE.getAndSet(false);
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

package dev.detsim.runner.jvm.launch;

import dev.detsim.runner.common.plugin.WorkLength;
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
import org.jspecify.annotations.Nullable;

/** The main class of a {@link ChildJvm} that serves one build. A daemon takes the same steps for each of its builds. */
public final class HostMain {
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(5);
    private static final PrintStream STANDARD_ERROR = System.err;
    private static volatile @Nullable HostServer current;

    private HostMain() {
    }

    /** Serves the parent JVM, and exits with it. Takes the file of a {@link WorkLength}, and the JVM's argument file. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        var server = new HostServer(System.in, FramedStreams.writer(new FileOutputStream(FileDescriptor.out)));
        begin(arguments);
        WorkLength.recordAtExit(arguments[0]);
        serve(server);
        exit(0);
    }

    /** Deletes the argument file, which is the last of the arguments, and redirects the standard streams. */
    public static void begin(String[] arguments) throws IOException {
        Files.delete(Path.of(arguments[arguments.length - 1]));
        System.setIn(InputStream.nullInputStream());
        System.setOut(new PrintStream(new Relay(false), true, StandardCharsets.UTF_8));
        System.setErr(new PrintStream(new Relay(true), true, StandardCharsets.UTF_8));
    }

    /** Runs a server until its requests end. It gets this JVM's output until {@link #disconnect}. */
    public static void serve(HostServer server) throws InterruptedException {
        current = server;
        try {
            server.run();
        } catch (RuntimeException | Error e) {
            STANDARD_ERROR.println(e); // The parent quotes the last lines of this stream.
            exit(1);
        }
    }

    /** Discards further output. */
    public static void disconnect() {
        current = null;
    }

    /** Ends this JVM, even if a shutdown hook hangs. */
    public static void exit(int status) throws InterruptedException {
        new Thread(() -> System.exit(status), "detsim-exit").start();
        Thread.sleep(SHUTDOWN_TIMEOUT.toMillis());
        Runtime.getRuntime().halt(status);
    }

    /** Sends output to the parent whenever it ends in an ASCII character, so that no character is split. */
    private static final class Relay extends ByteArrayOutputStream {
        private final boolean isError;

        Relay(boolean isError) {
            this.isError = isError;
        }

        @Override
        public synchronized void flush() {
            var server = current;
            if (server == null) {
                reset();
            } else if (count > 0 && buf[count - 1] >= 0) {
                server.send(new HostMessage.Output(isError, toString(StandardCharsets.UTF_8)));
                reset();
            }
        }
    }
}

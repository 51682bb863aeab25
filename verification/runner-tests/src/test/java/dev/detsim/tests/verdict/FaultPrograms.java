package dev.detsim.tests.verdict;

import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import javax.sql.DataSource;

/** The main code of {@link ProductionFaultsTest}: a broken and a correct program for each fault that is no error of a system call. */
@SuppressWarnings({"NullAway", "InputStreamSlowMultibyteRead"})
final class FaultPrograms {
    private FaultPrograms() {
    }

    private static Socket connect(int port, int readMillis) throws IOException {
        var socket = new Socket();
        try {
            socket.connect(new InetSocketAddress("localhost", port), 5_000);
            socket.setSoTimeout(readMillis);
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    static String greeting(int port, boolean isCorrect) throws IOException {
        try (var socket = connect(port, 5_000)) {
            String line =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))
                            .readLine();
            if (line == null && isCorrect) {
                throw new IOException("no greeting");
            }
            return line.strip();
        }
    }

    static void skipLine(int port) throws IOException {
        try (var socket = connect(port, 5_000)) {
            InputStream in = socket.getInputStream();
            int next = 0;
            while (next != '\n') {
                next = in.read();
            }
        }
    }

    static String header(int port, boolean isCorrect) throws IOException {
        try (var socket = connect(port, 5_000)) {
            var bytes = new byte[5];
            if (isCorrect) {
                new DataInputStream(socket.getInputStream()).readFully(bytes);
            } else if (socket.getInputStream().read(bytes) < 0) {
                throw new IOException("no header");
            }
            return new String(bytes, StandardCharsets.UTF_8);
        }
    }

    /** Its timeout covers only the connection, and not the first reply. */
    static int handshake(int port) throws IOException {
        try (var socket = connect(port, 0)) {
            return socket.getInputStream().read();
        }
    }

    /** Another thread connects for it. */
    static int handshakeAfterRace(int port) throws IOException, InterruptedException, ExecutionException {
        var connecting = new FutureTask<>(() -> connect(port, 0));
        Thread.ofPlatform().start(connecting);
        while (!connecting.isDone()) {
            LockSupport.parkNanos(1_000_000);
        }
        try (var socket = connecting.get()) {
            return socket.getInputStream().read();
        }
    }

    /** It promises no timeout. */
    static int receive(int port) throws IOException {
        try (var socket = new Socket("localhost", port)) {
            return socket.getInputStream().read();
        }
    }

    /** The timeout of a socket does not cover its writes. */
    static void upload(int port, int size) throws IOException {
        try (var socket = connect(port, 5_000)) {
            socket.getOutputStream().write(new byte[size]);
        }
    }

    /** An unresolved address is no {@code IOException}. */
    @SuppressWarnings("AddressSelection") // The stub has one address.
    static void knock(int port) throws IOException {
        SocketChannel channel = SocketChannel.open();
        try {
            channel.connect(new InetSocketAddress("stub", port));
        } catch (IOException e) {
            channel.close();
            throw e;
        }
        channel.close();
    }

    static String take(BlockingQueue<String> queue, boolean isCorrect) {
        try {
            return queue.take();
        } catch (InterruptedException e) {
            if (isCorrect) {
                Thread.currentThread().interrupt();
            }
            throw new IllegalStateException(e);
        }
    }

    static String poll(BlockingQueue<String> queue, boolean isCorrect) throws InterruptedException {
        String next = queue.poll(10, TimeUnit.SECONDS);
        return next == null && isCorrect ? "" : next.strip();
    }

    static CompletableFuture<String> stream(Consumer<String> listener, boolean isCorrect) {
        var done = new CompletableFuture<String>();
        Thread.ofPlatform().start(() -> {
            try {
                List.of("a", "b").forEach(listener);
                done.complete("done");
            } catch (RuntimeException e) {
                if (!isCorrect) {
                    throw e;
                }
                done.completeExceptionally(e);
            }
        });
        return done;
    }

    static void book(DataSource database, boolean isCorrect) throws SQLException {
        Connection connection = database.getConnection();
        try (var _ = isCorrect ? connection : null) {
            connection.setAutoCommit(false);
            connection.createStatement().executeUpdate("insert into entries values (1)");
            connection.commit();
            connection.close();
        }
    }

    static Connection begin(DataSource database, boolean isCorrect) throws SQLException {
        Connection connection = database.getConnection();
        try {
            connection.setAutoCommit(false);
            return connection;
        } catch (SQLException e) {
            if (isCorrect) {
                connection.close();
            }
            throw e;
        }
    }

    /** The broken form clears the status, so that it can open the channel again. */
    static void append(Path file, boolean isCorrect) throws IOException {
        try (var channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            channel.write(ByteBuffer.allocate(1));
        } catch (ClosedByInterruptException e) {
            var _ = Thread.interrupted();
            append(file, isCorrect);
            if (isCorrect) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Returns false at the end of the input, so its caller has to stop. */
    static boolean skipsByte(Socket socket) throws IOException {
        return socket.getInputStream().read() >= 0;
    }

    /** Saves a file for a client. The broken form answers before that, and tells nobody of an error. */
    static void serve(Socket client, Path file, boolean isCorrect) throws IOException {
        if (!isCorrect) {
            client.getOutputStream().write('+');
        }
        boolean isSaved = true;
        try {
            Files.writeString(file, "a");
        } catch (IOException e) {
            isSaved = false;
        }
        if (isCorrect) {
            client.getOutputStream().write(isSaved ? '+' : '-');
        }
    }

    static long load(Path file, boolean isCorrect) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        if (isCorrect && bytes.length != Long.BYTES) {
            throw new IOException("the file is damaged");
        }
        return ByteBuffer.wrap(bytes).getLong(0);
    }
}

package dev.detsim.postgres.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.EOFException;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A real {@code psql} that runs a script against a socket of this JVM. The caller passes whole messages between it and a simulated connection.
 * It sends nothing while it waits for an answer, so real time decides nothing. Call it outside the simulation.
 */
public final class Psql {
    private static final long POLL_NANOS = TimeUnit.MICROSECONDS.toNanos(100);
    private static final int SHOWN_CHARACTERS = 600;

    private final Path script;
    private final Path log;
    private final ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    private final Process process;
    private @Nullable SocketChannel connection;
    /** The connection before the latest {@code \connect}. */
    private @Nullable SocketChannel previous;

    /** A message of the client. The first one of a connection has no type byte. */
    public record Message(boolean isFirst, ByteBuffer bytes) {
    }

    /** Returns whether the selected installation has the program. */
    public static boolean isInstalled() throws IOException, InterruptedException {
        return Files.isExecutable(Path.of(Workspace.get().installation().program("psql")));
    }

    /** Starts the program with the options of the official image. */
    public Psql(Cluster cluster, byte[] content) throws IOException, InterruptedException {
        var workspace = Workspace.get();
        script = Files.write(workspace.newDirectory(), content);
        log = Path.of(script + "-log");
        String port = script.getFileName().toString();
        Path socket = script.resolveSibling(".s.PGSQL." + port);
        listener.bind(UnixDomainSocketAddress.of(socket)).configureBlocking(false);
        Files.setPosixFilePermissions(socket, PosixFilePermissions.fromString("rw-rw-rw-")); // The workspace is private.
        var builder = workspace.builder(List.of(workspace.installation().program("psql"), "--set=ON_ERROR_STOP=1",
                "--no-password", "--no-psqlrc", "--quiet", "--output=/dev/null", "--file=-",
                "--host=" + socket.getParent(), "--port=" + port, "--username=" + cluster.user()));
        builder.environment().remove("TZ");
        builder.environment().put("PGDATABASE", cluster.database());
        builder.environment().put("PGPASSWORD", cluster.password());
        process = builder.redirectInput(script.toFile()).redirectOutput(log.toFile()).start();
    }

    /** Waits for the next message, and returns empty if the program has ended. */
    public Optional<Message> next() throws IOException {
        var head = ByteBuffer.allocate(1 + Integer.BYTES);
        if (connection != null) {
            connection.configureBlocking(false);
        }
        while (true) {
            boolean isAlive = process.isAlive();
            if (connection != null && connection.read(head) > 0) {
                return Optional.of(new Message(false, complete(head)));
            }
            SocketChannel accepted = listener.accept();
            if (accepted != null) {
                close(previous);
                previous = connection;
                connection = accepted;
                return Optional.of(new Message(true, complete(ByteBuffer.allocate(Integer.BYTES))));
            } else if (!isAlive) {
                return Optional.empty();
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    /** A head ends with the length of the rest, including itself. */
    private ByteBuffer complete(ByteBuffer head) throws IOException {
        int rest = fill(head).getInt(head.capacity() - Integer.BYTES) - Integer.BYTES;
        return fill(ByteBuffer.allocate(head.capacity() + rest).put(head.flip())).flip();
    }

    private ByteBuffer fill(ByteBuffer buffer) throws IOException {
        requireNonNull(connection).configureBlocking(true);
        while (buffer.hasRemaining()) {
            if (connection.read(buffer) < 0) {
                throw new EOFException("psql has ended within a message");
            }
        }
        return buffer;
    }

    /** Passes on a message of the server. */
    public Psql reply(ByteBuffer message) throws IOException {
        requireNonNull(connection).configureBlocking(true);
        connection.write(message);
        return this;
    }

    /** Passes on the server's end of the connection. */
    public Psql hangUp() throws IOException {
        requireNonNull(connection).shutdownOutput();
        return this;
    }

    /** Returns the last output of the ended program if it has failed. */
    public Optional<String> error() throws IOException {
        String output = new String(Files.readAllBytes(log), UTF_8).replace("psql:<stdin>:", "line ").strip();
        return Optional.of(output.substring(Math.max(0, output.length() - SHOWN_CHARACTERS)))
                .filter(any -> process.exitValue() != 0);
    }

    /** Ends the program, and deletes the script. */
    public void close() throws IOException {
        process.destroyForcibly();
        listener.close();
        close(connection);
        close(previous);
        Files.deleteIfExists(script);
    }

    private static void close(@Nullable SocketChannel channel) throws IOException {
        if (channel != null) {
            channel.close();
        }
    }
}

package dev.detsim.postgres.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The real process that serves one connection. It runs only within {@link #step}. The frames are those of {@code lockstep.h}. */
public final class Backend {
    /** The deadline of a backend that waits without a timeout. */
    public static final long NEVER = -1;
    private static final int HEADER_BYTES = 24;
    private static final int OUTPUT = 0;
    private static final int SIGNALED = 1;
    private static final int EXITED = 3;
    private static final int FAILED = 4;

    private final Server server;
    private @Nullable SocketChannel channel;

    /**
     * The conditions of a step.
     *
     * @param wall       the wall clock, in microseconds since 1970
     * @param mono       the monotonic clock, in microseconds
     * @param endsInput  whether the client has closed the connection
     * @param yields     whether a statement pauses after it has taken its snapshot
     */
    public record Go(long wall, long mono, boolean endsInput, boolean yields) {
    }

    /**
     * The result of a step.
     *
     * @param signaled    the process IDs of the backends that this one has woken
     * @param deadline    the monotonic time of the backend's next timeout, or {@link #NEVER}
     * @param awaitedLock the type of the lock for which it waits; empty if it waits for something else
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Step(int processId, byte[] output, List<Integer> signaled, long deadline, String awaitedLock,
            boolean hasExited) {
    }

    Backend(Server server) {
        this.server = server;
    }

    /** Passes the client's bytes to the backend, and lets it run until it waits or exits. The first step starts the process. */
    public Step step(Go go, byte[] input) throws IOException {
        try {
            SocketChannel open = channel == null ? server.connect() : channel;
            channel = open;
            var frame = ByteBuffer.allocate(HEADER_BYTES + input.length).order(ByteOrder.nativeOrder());
            frame.putLong(go.wall).putLong(go.mono).putInt((go.endsInput ? 1 : 0) | (go.yields ? 2 : 0));
            frame.putInt(input.length).put(input).flip();
            while (frame.hasRemaining()) {
                open.write(frame);
            }
            return receive(open);
        } catch (ServerException e) {
            throw e;
        } catch (IOException e) {
            throw server.died(e);
        }
    }

    private Step receive(SocketChannel open) throws IOException {
        var output = new ByteArrayOutputStream();
        var signaled = new ArrayList<Integer>();
        while (true) {
            ByteBuffer header = read(open, HEADER_BYTES);
            long value = header.getLong();
            int kind = header.getInt();
            int processId = header.getInt();
            byte[] body = read(open, header.getInt()).array();
            switch (kind) {
                case OUTPUT -> output.write(body);
                case SIGNALED -> signaled.add((int) value);
                case FAILED ->
                    throw new ServerException("PostgreSQL cannot go on in a simulation: " + new String(body, UTF_8));
                default -> {
                    if (kind == EXITED) {
                        server.disconnect(open);
                    }
                    return new Step(processId, output.toByteArray(), signaled, value, new String(body, UTF_8),
                            kind == EXITED);
                }
            }
        }
    }

    private static ByteBuffer read(SocketChannel open, int length) throws IOException {
        var bytes = ByteBuffer.allocate(length).order(ByteOrder.nativeOrder());
        while (bytes.hasRemaining()) {
            if (open.read(bytes) < 0) {
                throw new EOFException("a backend has exited unexpectedly");
            }
        }
        return bytes.flip();
    }
}

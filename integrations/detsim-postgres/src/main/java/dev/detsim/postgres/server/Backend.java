package dev.detsim.postgres.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.detsim.servers.common.ServerException;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The real process that serves one connection. It runs only within {@link #step}. The frames are those of {@code lockstep.h}. */
public final class Backend {
    /** The deadline of a backend that waits without a timeout. */
    public static final long NEVER = -1;
    private static final int ENDS_BYTES = 36;
    private static final int GO_BYTES = 48;
    private static final int REPORT_BYTES = 24;
    private static final int OUTPUT = 0;
    private static final int SIGNALED = 1;
    private static final int EXITED = 3;
    private static final int FAILED = 4;
    private static final int KEEP_ALIVE = 5;
    private static final int ASKS_FOR_DELAY = 6;
    private static final int ABORTED = 7;

    private final Server server;
    private final InetAddress local;
    private final InetSocketAddress client;
    private @Nullable SocketChannel channel;

    /**
     * The conditions of a step.
     *
     * @param wall  the wall clock, in microseconds since 1970
     * @param mono  the monotonic clock, in microseconds
     * @param delay the answer to {@link Step#asksForDelay}, in microseconds
     */
    public record Go(long wall, long mono, long delay, Preemption preemption, Set<Flag> flags) {
    }

    /** What a backend learns at the start of a step, in the order of {@code lockstep.h}. */
    public enum Flag {
        /** The client has closed the connection. */
        END_OF_INPUT,
        /** The server shuts down. */
        TERMINATE,
        /** Each statement must ask for its delay. */
        MAY_BE_SLOW,
        /** The next statement that could be in a deadlock must fail with that error. */
        DEADLOCKS,
        /** The next statement or commit that could have a serialization failure must have one. */
        FAILS_TO_SERIALIZE
    }

    /** The keep-alive options of a TCP connection. The times are in seconds. */
    public record KeepAlive(int idle, int interval, int count) {
    }

    /**
     * The result of a step.
     *
     * @param signaled    the process IDs of the backends that this one has woken
     * @param deadline    the monotonic time of the backend's next timeout, or {@link #NEVER}
     * @param awaitedLock the type of the lock for which it waits; empty if it waits for something else
     * @param keepAlive   the options of its connection, if it has set them
     * @param asksForDelay whether a statement waits to learn how much longer it takes
     * @param hasAborted  whether it has aborted a transaction because a flag asked for that
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Step(int processId, byte[] output, List<Integer> signaled, long deadline, String awaitedLock,
            Optional<KeepAlive> keepAlive, boolean asksForDelay, boolean hasAborted, boolean hasExited) {
    }

    Backend(Server server, InetAddress local, InetSocketAddress client) {
        this.server = server;
        this.local = local;
        this.client = client;
    }

    /** Passes the client's bytes to the backend, and lets it run until it waits or exits. The first step starts the process. */
    @SuppressWarnings("EnumOrdinal") // the enums follow the order of lockstep.h
    public Step step(Go go, byte[] input) throws IOException {
        try {
            SocketChannel open = channel == null ? connect() : channel;
            channel = open;
            int flags = 0;
            for (Flag flag : go.flags) {
                flags |= 1 << flag.ordinal();
            }
            var frame = ByteBuffer.allocate(GO_BYTES + input.length).order(ByteOrder.nativeOrder());
            frame.putLong(go.wall).putLong(go.mono).putLong(go.delay).putInt(go.preemption.point().ordinal());
            frame.putInt(go.preemption.checks()).putInt(go.preemption.micros()).putInt(flags).putInt(input.length);
            write(open, frame.position(GO_BYTES).put(input));
            return receive(open);
        } catch (ServerException e) {
            throw e;
        } catch (IOException e) {
            throw server.died(e);
        }
    }

    private SocketChannel connect() throws IOException {
        SocketChannel open = server.connect();
        var ends = ByteBuffer.allocate(ENDS_BYTES).order(ByteOrder.nativeOrder());
        write(open, ends.put(asIpv6(local)).put(asIpv6(client.getAddress())).putInt(client.getPort()));
        return open;
    }

    /** Maps an IPv4 address as in RFC 4291, section 2.5.5.2. */
    private static byte[] asIpv6(InetAddress address) {
        byte[] bytes = address.getAddress();
        return bytes.length == 16 ? bytes : ByteBuffer.allocate(16).putInt(8, 0xFFFF).put(12, bytes).array();
    }

    private static void write(SocketChannel open, ByteBuffer frame) throws IOException {
        frame.flip();
        while (frame.hasRemaining()) {
            open.write(frame);
        }
    }

    private Step receive(SocketChannel open) throws IOException {
        var output = new ByteArrayOutputStream();
        var signaled = new ArrayList<Integer>();
        Optional<KeepAlive> keepAlive = Optional.empty();
        boolean hasAborted = false;
        while (true) {
            ByteBuffer header = read(open, REPORT_BYTES);
            long value = header.getLong();
            int kind = header.getInt();
            int processId = header.getInt();
            ByteBuffer content = read(open, header.getInt());
            byte[] body = new byte[content.remaining()];
            content.get(0, body);
            switch (kind) {
                case OUTPUT -> output.write(body);
                case ABORTED -> hasAborted = true;
                case SIGNALED -> signaled.add((int) value);
                case KEEP_ALIVE ->
                    keepAlive = Optional.of(new KeepAlive(content.getInt(), content.getInt(), content.getInt()));
                case FAILED ->
                    throw new ServerException("PostgreSQL cannot go on in a simulation: " + new String(body, UTF_8));
                default -> {
                    if (kind == EXITED) {
                        server.disconnect(open);
                    }
                    return new Step(processId, output.toByteArray(), signaled, value, new String(body, UTF_8),
                            keepAlive, kind == ASKS_FOR_DELAY, hasAborted, kind == EXITED);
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

package dev.detsim.servers.process;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * A message to or from the tracer. An endpoint is an IPv4 address in the upper bits of a number, and a port in the lowest 16.
 *
 * @param id identifies a socket. The tracer assigns positive numbers, and the JVM negative ones
 */
public record Frame(Kind kind, int id, long a, long b, int c, ByteBuffer bytes) {
    /** Maximum length of a frame's bytes. */
    public static final int MAX_BYTES = 1 << 16;
    private static final int HEADER_BYTES = 32;

    /** In the order of {@code enum kind} in tracer.h. */
    public enum Kind {
        /** Lets the server run at the monotonic time a and wall time b. The answer has the next deadline a, and the digest of all calls b. */
        STEP,
        /** Sends the signal a to the server. */
        SIGNAL,
        /** The server has printed the bytes. */
        OUTPUT,
        /** The server has ended with the status a, as a shell shows it, and the digest b. */
        EXIT,
        /** The server has been killed. The bytes are a remedy, a line break, and what cannot be simulated. */
        REFUSAL,
        /** The server listens on the endpoint b, with the backlog c. It shares the port unless a is 0. */
        LISTEN,
        /** The server takes a client from a listener. The answer has a new ID, the client's endpoint a, the local one b, and the listener c. */
        ACCEPT,
        /** The server connects to the endpoint a. The answer has the local endpoint b. */
        CONNECT,
        /** The next bytes of a connection. */
        DATA,
        /** The sender has shut down its output. */
        END_OF_DATA,
        /** The socket is gone. a is 0, or the number of the error that the other side gets. */
        CLOSE,
        /** Asks the receiver to stop reading from a socket, or to continue if a is 0. */
        THROTTLE,
        /** Sets the socket option c to a. */
        OPTION,
        /** A client is in the backlog of a listener. */
        WAITING
    }

    /** Creates a frame without bytes. */
    public Frame(Kind kind, int id, long a, long b, int c) {
        this(kind, id, a, b, c, ByteBuffer.allocate(0));
    }

    /** Creates a frame with one value. */
    public Frame(Kind kind, int id, long a) {
        this(kind, id, a, 0, 0);
    }

    /** Returns a frame with the next bytes of a connection. */
    public static Frame data(int id, byte[] bytes) {
        return new Frame(Kind.DATA, id, 0, 0, 0, ByteBuffer.wrap(bytes));
    }

    static Frame read(InputStream in) throws IOException {
        ByteBuffer header = read(in, HEADER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        return new Frame(Kind.values()[header.getInt()], header.getInt(), header.getLong(), header.getLong(),
                header.getInt(), read(in, header.getInt()));
    }

    private static ByteBuffer read(InputStream in, int length) throws IOException {
        byte[] bytes = new byte[length];
        if (in.readNBytes(bytes, 0, length) < length) {
            throw new EOFException("the tracer has ended");
        }
        return ByteBuffer.wrap(bytes);
    }

    /** Returns all bytes, even if some have been consumed. */
    @SuppressWarnings("ByteBufferBackingArray") // Each buffer wraps a whole array.
    public byte[] content() {
        return bytes.array();
    }

    @SuppressWarnings("EnumOrdinal") // The C code has the same order.
    void write(OutputStream out) throws IOException {
        out.write(ByteBuffer.allocate(HEADER_BYTES).order(ByteOrder.LITTLE_ENDIAN).putInt(kind.ordinal()).putInt(id)
                .putLong(a).putLong(b).putInt(c).putInt(content().length).array());
        out.write(content());
    }
}

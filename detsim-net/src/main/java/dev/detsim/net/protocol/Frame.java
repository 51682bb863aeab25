package dev.detsim.net.protocol;

import dev.detsim.net.protocol.Hpack.Header;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * A frame of HTTP/2 (RFC 9113). A header block with its continuations counts as one frame.
 *
 * @param payload the payload without padding; of a frame with headers, only the fields before the header block
 * @param padding the number of bytes that the padding had, with its length
 */
public record Frame(int type, int flags, int stream, ByteBuffer payload, List<Header> headers, int padding) {
    /** The types of frames. */
    public static final int DATA = 0;
    public static final int HEADERS = 1;
    public static final int RST_STREAM = 3;
    static final int SETTINGS = 4;
    static final int PUSH_PROMISE = 5;
    public static final int WINDOW_UPDATE = 8;
    static final int CONTINUATION = 9;

    static final int END_STREAM = 0x1;
    static final int END_HEADERS = 0x4;
    static final int PADDED = 0x8;
    static final int PRIORITY = 0x20;
    /** The number of bytes before a payload. */
    static final int PREFIX = 9;
    /** Maximum number of bytes of a payload that every receiver accepts. */
    private static final int LARGEST = 16_384;
    private static final int CANCEL = 8;

    /** Returns the headers that end a stream. */
    public static Frame trailers(int stream, List<Header> headers) {
        return new Frame(HEADERS, END_STREAM, stream, ByteBuffer.allocate(0), headers, 0);
    }

    /** Returns the frame that cancels a stream. */
    public static Frame cancel(int stream) {
        return withNumber(RST_STREAM, stream, CANCEL);
    }

    /** Returns the frame that allows more bytes on a stream, or on the connection for stream 0. */
    public static Frame credit(int stream, int bytes) {
        return withNumber(WINDOW_UPDATE, stream, bytes);
    }

    private static Frame withNumber(int type, int stream, int number) {
        return new Frame(type, 0, stream, ByteBuffer.allocate(Integer.BYTES).putInt(0, number), List.of(), 0);
    }

    /** Returns whether its sender sends no further data on the stream. */
    public boolean endsStream() {
        return (type == DATA || type == HEADERS) && (flags & END_STREAM) != 0;
    }

    /** Returns the number of bytes of its payload that count for flow control. */
    public int dataLength() {
        return type == DATA ? payload.limit() : 0;
    }

    /** Returns the frame with the data between two offsets. Only the last part ends the stream. */
    public Frame part(int from, int to) {
        return type != DATA ? this
                : new Frame(DATA, to == payload.limit() ? flags : 0, stream, payload.slice(from, to - from), headers,
                        0);
    }

    /** Returns the first value of a header. */
    Optional<String> header(String name) {
        return headers.stream().filter(header -> header.name().equals(name)).map(Header::value).findFirst();
    }

    /** Returns its bytes, without padding, and with headers that {@linkplain Hpack#encode use no table}. */
    public byte[] encode() {
        var out = new ByteArrayOutputStream();
        if (type != HEADERS && type != PUSH_PROMISE) {
            write(out, type, flags, payload);
            return out.toByteArray();
        }
        byte[] block = Hpack.encode(headers);
        ByteBuffer all = ByteBuffer.allocate(payload.limit() + block.length).put(payload.duplicate()).put(block);
        for (int at = 0; at < all.limit(); at += LARGEST) {
            int end = Math.min(all.limit(), at + LARGEST);
            write(out, at == 0 ? type : CONTINUATION,
                    (at == 0 ? flags & ~END_HEADERS : 0) | (end == all.limit() ? END_HEADERS : 0),
                    all.slice(at, end - at));
        }
        return out.toByteArray();
    }

    private void write(ByteArrayOutputStream out, int ownType, int ownFlags, ByteBuffer bytes) {
        out.writeBytes(ByteBuffer.allocate(PREFIX + bytes.limit()).putInt(bytes.limit() << Byte.SIZE | ownType)
                .put((byte) ownFlags).putInt(stream).put(bytes.duplicate()).array());
    }
}

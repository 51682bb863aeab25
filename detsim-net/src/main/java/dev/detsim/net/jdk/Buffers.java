package dev.detsim.net.jdk;

import dev.detsim.net.model.ErrnoException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Moves bytes between a program's buffers and a file, as {@code readv} and {@code writev} do: in order, until one is not filled. */
final class Buffers {
    private static final int END = -1;
    private static final int NOTHING_YET = -2;
    private final byte[] copy = new byte[1 << 16];
    /** The array for the next write of a direct buffer; null during one, because a fault can stop its thread while others write. */
    private byte @Nullable [] spare;

    /** Bytes left in the buffers. */
    static long remaining(ByteBuffer[] buffers, int offset, int length) {
        long sum = 0;
        for (int i = offset; i < offset + length; i++) {
            sum += buffers[i].remaining();
        }
        return sum;
    }

    /** The number of bytes, -1 at the end, -2 if there are none yet. */
    long read(OpenFile from, ByteBuffer[] to, int offset, int length) throws ErrnoException {
        refuseReadOnly(to, offset, length);
        if (remaining(to, offset, length) == 0) {
            return 0;
        }
        if (from instanceof UdpSocket) {
            return readMessage(from, to, offset, length);
        }
        long sum = 0;
        for (int i = offset; i < offset + length; i++) {
            while (to[i].hasRemaining() && (sum == 0 || from.available() > 0)) {
                int n = read(from, to[i]);
                if (n <= 0) {
                    return n == 0 ? NOTHING_YET : END;
                }
                sum += n;
            }
        }
        return sum;
    }

    /** One datagram fills the buffers, and what does not fit is lost. */
    private long readMessage(OpenFile from, ByteBuffer[] to, int offset, int length) throws ErrnoException {
        int n = from.tryRead(copy, 0, (int) Math.min(remaining(to, offset, length), copy.length));
        for (int i = offset, at = 0; at < n; i++) {
            int part = Math.min(to[i].remaining(), n - at);
            to[i].put(copy, at, part);
            at += part;
        }
        return n == 0 ? NOTHING_YET : n;
    }

    private static void refuseReadOnly(ByteBuffer[] to, int offset, int length) {
        for (int i = offset; i < offset + length; i++) {
            if (to[i].isReadOnly()) {
                throw new IllegalArgumentException("Read-only buffer");
            }
        }
    }

    private int read(OpenFile from, ByteBuffer to) throws ErrnoException {
        if (!to.hasArray()) {
            int n = from.tryRead(copy, 0, Math.min(to.remaining(), copy.length));
            to.put(copy, 0, Math.max(n, 0));
            return n;
        }
        int n = from.tryRead(to.array(), to.arrayOffset() + to.position(), to.remaining());
        to.position(to.position() + Math.max(n, 0));
        return n;
    }

    /** The number of bytes that there was room for. */
    long write(OpenFile to, ByteBuffer[] from, int offset, int length) throws ErrnoException {
        if (to instanceof UdpSocket) {
            return writeMessage(to, from, offset, length);
        }
        long sum = 0;
        for (int i = offset; i < offset + length; i++) {
            while (from[i].hasRemaining()) {
                int n = write(to, from[i]);
                if (n == 0) {
                    return sum;
                }
                sum += n;
            }
        }
        return sum;
    }

    /** All buffers together are one datagram; an empty one is not sent. */
    private static long writeMessage(OpenFile to, ByteBuffer[] from, int offset, int length) throws ErrnoException {
        ByteBuffer message = ByteBuffer.allocate((int) remaining(from, offset, length));
        for (int i = offset; i < offset + length; i++) {
            message.put(from[i].duplicate());
        }
        int n = message.position() == 0 ? 0 : to.tryWrite(message.array(), 0, message.position());
        for (int i = offset; i < offset + length; i++) {
            from[i].position(from[i].limit());
        }
        return n;
    }

    private int write(OpenFile to, ByteBuffer from) throws ErrnoException {
        int n = from.hasArray() ? to.tryWrite(from.array(), from.arrayOffset() + from.position(), from.remaining())
                : writeCopy(to, from);
        from.position(from.position() + n);
        return n;
    }

    private int writeCopy(OpenFile to, ByteBuffer from) throws ErrnoException {
        byte[] bytes = spare == null ? new byte[copy.length] : spare;
        int length = Math.min(from.remaining(), bytes.length);
        from.get(from.position(), bytes, 0, length);
        spare = null;
        try {
            return to.tryWrite(bytes, 0, length);
        } finally {
            spare = bytes;
        }
    }
}

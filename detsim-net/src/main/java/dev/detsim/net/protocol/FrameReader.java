package dev.detsim.net.protocol;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.detsim.net.protocol.Protocol.Side;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the {@link Frame}s in one direction of an HTTP/2 connection without TLS. Any other bytes throw a runtime exception. */
public final class FrameReader {
    private static final ByteBuffer PREFACE = US_ASCII.encode("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n").asReadOnlyBuffer();
    private static final int SETTING_LENGTH = 6;
    private static final int PRIORITY_LENGTH = 5;

    private final Hpack hpack;
    /** The number of bytes of the client's preface that are still to come. */
    private int preface;
    private boolean hasSettings;
    /** The bytes of the incomplete frame, before the buffer's position. */
    private ByteBuffer pending = ByteBuffer.allocate(Frame.PREFIX);
    /** The offset in those bytes at which the latest continuation begins. */
    private int start;

    FrameReader(Side sender) {
        hpack = new Hpack();
        preface = sender == Side.CLIENT ? PREFACE.limit() : 0;
    }

    FrameReader(FrameReader other) {
        hpack = new Hpack(other.hpack);
        preface = other.preface;
        hasSettings = other.hasSettings;
        pending = ByteBuffer.wrap(other.pending.array().clone()).position(other.pending.position());
        start = other.start;
    }

    /** Returns whether the first write on a connection begins as HTTP/2 does. A server may write first. */
    public static boolean opens(Side sender, byte[] bytes, int offset, int length) {
        if (sender == Side.CLIENT) {
            return length >= PREFACE.limit() && bytes[offset] == 'P' && bytes[offset + 1] == 'R'
                    && PREFACE.equals(ByteBuffer.wrap(bytes, offset, PREFACE.limit()));
        }
        return length >= Frame.PREFIX && bytes[offset + 3] == Frame.SETTINGS
                && isFirstFrame(ByteBuffer.wrap(bytes).slice(offset, length));
    }

    private static boolean isFirstFrame(ByteBuffer prefix) {
        return prefix.get(0) == 0 && prefix.get(3) == Frame.SETTINGS && prefix.get(4) == 0 && prefix.getInt(5) == 0
                && (prefix.getInt(0) >>> Byte.SIZE) % SETTING_LENGTH == 0;
    }

    /** Returns whether the first frame, which has the sender's settings, is complete. */
    public boolean hasSettings() {
        return hasSettings;
    }

    /** Consumes bytes up to the end of the next frame, and returns it. Returns null if the bytes end before it does. */
    @Nullable
    Frame read(ByteBuffer bytes) {
        for (; preface > 0 && bytes.hasRemaining(); preface--) {
            require(bytes.get() == PREFACE.get(PREFACE.limit() - preface), "the client's preface");
        }
        while (fill(bytes, start + Frame.PREFIX)) {
            require(hasSettings || isFirstFrame(pending), "settings in the first frame");
            int type = pending.get(start + 3);
            require(start > 0 == (type == Frame.CONTINUATION), "continuations exactly after incomplete headers");
            if (!fill(bytes, end(pending, start))) {
                break;
            }
            if ((start == 0 && !hasHeaders(type)) || (pending.get(start + 4) & Frame.END_HEADERS) != 0) {
                ByteBuffer whole = pending.flip();
                pending = ByteBuffer.allocate(Frame.PREFIX);
                start = 0;
                hasSettings = true;
                return parse(whole);
            }
            start = pending.position();
        }
        return null;
    }

    /** Returns whether the pending bytes have reached a length. */
    private boolean fill(ByteBuffer bytes, int length) {
        int count = Math.clamp(length - (long) pending.position(), 0, bytes.remaining());
        if (count > pending.remaining()) {
            pending = ByteBuffer.wrap(Arrays.copyOf(pending.array(), length)).position(pending.position());
        }
        pending.put(bytes.slice(bytes.position(), count));
        bytes.position(bytes.position() + count);
        return pending.position() >= length;
    }

    private static int end(ByteBuffer frames, int frameStart) {
        return frameStart + Frame.PREFIX + (frames.getInt(frameStart) >>> Byte.SIZE);
    }

    private static boolean hasHeaders(int type) {
        return type == Frame.HEADERS || type == Frame.PUSH_PROMISE;
    }

    private Frame parse(ByteBuffer whole) {
        int type = Byte.toUnsignedInt(whole.get(3));
        int flags = Byte.toUnsignedInt(whole.get(4));
        int stream = whole.getInt(5) & Integer.MAX_VALUE;
        boolean isPadded = (type == Frame.DATA || hasHeaders(type)) && (flags & Frame.PADDED) != 0;
        int padding = isPadded ? 1 + Byte.toUnsignedInt(whole.get(Frame.PREFIX)) : 0;
        ByteBuffer payload = whole.slice(Frame.PREFIX + (isPadded ? 1 : 0), end(whole, 0) - Frame.PREFIX - padding);
        flags &= isPadded ? ~Frame.PADDED : flags;
        if (!hasHeaders(type)) {
            return new Frame(type, flags, stream, payload, List.of(), padding);
        }
        int fields = type == Frame.PUSH_PROMISE ? Integer.BYTES : (flags & Frame.PRIORITY) != 0 ? PRIORITY_LENGTH : 0;
        ByteBuffer block = ByteBuffer.allocate(whole.limit()).put(payload.duplicate().position(fields));
        for (int at = end(whole, 0); at < whole.limit(); at = end(whole, at)) {
            block.put(whole.slice(at + Frame.PREFIX, end(whole, at) - at - Frame.PREFIX));
        }
        return new Frame(type, flags, stream, payload.slice(0, fields), hpack.decode(block.flip()), padding);
    }

    private static void require(boolean holds, String expected) {
        if (!holds) {
            throw new IllegalArgumentException("the bytes are not HTTP/2: expected " + expected);
        }
    }
}

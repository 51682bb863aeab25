package dev.detsim.postgres.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.detsim.core.effect.ByteQueue;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Splits one direction of a connection into messages, by the chapter "Frontend/Backend Protocol" of PostgreSQL's manual. */
final class Messages {
    private final ByteQueue unread = new ByteQueue();

    /** A message. Reading past the end of its body throws a runtime exception. */
    record Message(char type, ByteBuffer body) {
        String string() {
            int start = body.position();
            int length = 0;
            while (body.get() != 0) {
                length++;
            }
            return UTF_8.decode(body.slice(start, length)).toString();
        }

        int count() {
            return Short.toUnsignedInt(body.getShort());
        }

        /** Reads a count, and then as many format codes. */
        int[] formats() {
            int[] formats = new int[count()];
            for (int i = 0; i < formats.length; i++) {
                formats[i] = count();
            }
            return formats;
        }

        /** Reads a length and as many bytes; returns null for SQL's NULL. */
        @Nullable
        ByteBuffer value() {
            int length = body.getInt();
            if (length < 0) {
                return null;
            }
            ByteBuffer value = body.slice(body.position(), length);
            body.position(body.position() + length);
            return value;
        }
    }

    void add(byte[] bytes) {
        unread.add(bytes);
    }

    /** Skips one byte, if there is one. */
    boolean skipByte() {
        return unread.take(Math.min(1, unread.size())).hasRemaining();
    }

    /** Returns the next message if it is complete. The first messages of a client have no type. */
    @Nullable
    Message next(boolean hasType) {
        int lengthAt = hasType ? 1 : 0;
        if (unread.size() - lengthAt < Integer.BYTES || unread.size() - lengthAt < unread.view().getInt(lengthAt)) {
            return null;
        }
        ByteBuffer whole = unread.take(lengthAt + unread.view().getInt(lengthAt));
        return new Message(hasType ? (char) whole.get() : 0, whole.position(lengthAt + Integer.BYTES).slice());
    }
}

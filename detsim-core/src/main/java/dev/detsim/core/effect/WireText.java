package dev.detsim.core.effect;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.StringJoiner;

/** Finds the text in a value that a client has sent. No method consumes its argument. */
public final class WireText {
    /** The magic number and the version of a stream of Java's serialization. */
    private static final int SERIALIZED = 0xaced0005;
    private static final byte SERIALIZED_STRING = 0x74;
    private static final int SERIALIZED_HEADER = 7;
    /** Minimum length of a string in a binary value. Random bytes often look like shorter ones. */
    private static final int SHORTEST = 4;

    private WireText() {
    }

    /** Returns a value that is text in UTF-8, or a string in Java's serialization; empty for any other. */
    public static Optional<String> exactly(ByteBuffer value) {
        ByteBuffer bytes = ByteBuffer.allocate(value.remaining()).put(value.duplicate()).flip();
        boolean isSerialized = bytes.limit() >= SERIALIZED_HEADER && bytes.getInt() == SERIALIZED
                && bytes.get() == SERIALIZED_STRING && bytes.getChar() == bytes.remaining();
        return Optional.of(UTF_8.decode(isSerialized ? bytes : bytes.rewind()).toString()).filter(text -> text.chars()
                .noneMatch(each -> each == 0xfffd || (Character.isISOControl(each) && !Character.isWhitespace(each))));
    }

    /** Returns the whole text of a value, or else the strings in it. The bytes of an ID or a time must not count as words. */
    public static String of(ByteBuffer value) {
        return exactly(value).orElseGet(() -> stringsIn(value.slice()));
    }

    /** A string follows its length, as in Protocol Buffers and Java's serialization, or twice its length, as in Avro. */
    private static String stringsIn(ByteBuffer bytes) {
        var strings = new StringJoiner(" ");
        for (int start = 1, end = 1; start < bytes.limit(); start++) {
            end = Math.max(start, end);
            while (end < bytes.limit() && bytes.get(end) >= ' ' && bytes.get(end) < 0x7f) {
                end++;
            }
            int length = announcedLength(Byte.toUnsignedInt(bytes.get(start - 1)), end - start);
            if (length >= SHORTEST) {
                strings.add(US_ASCII.decode(bytes.slice(start, length)));
                start += length;
            }
        }
        return strings.toString();
    }

    /** A text that is too long for one byte of length is no accident either. */
    private static int announcedLength(int prefix, int printable) {
        if (printable > Byte.MAX_VALUE / 2) {
            return printable;
        }
        return prefix <= printable ? prefix : prefix % 2 == 0 && prefix / 2 <= printable ? prefix / 2 : 0;
    }
}

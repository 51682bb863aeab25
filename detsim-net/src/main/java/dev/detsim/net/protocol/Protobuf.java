package dev.detsim.net.protocol;

import dev.detsim.core.effect.WireText;
import dev.detsim.core.secret.Secrets;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.StringJoiner;

/** Shows a message of Protocol Buffers without its schema, so a field has only its number. */
final class Protobuf {
    /** Maximum depth of the messages that are shown. */
    private static final int DEPTH = 4;
    /** Maximum number of the fields of one message that are shown. */
    private static final int FIELDS = 12;

    private Protobuf() {
    }

    /** Returns a text such as <code>{1: "key", 2: 7}</code> without secrets; empty if the bytes are no such message. */
    static Optional<String> text(ByteBuffer bytes) {
        return message(bytes, DEPTH);
    }

    private static Optional<String> message(ByteBuffer bytes, int depth) {
        ByteBuffer in = bytes.slice();
        var fields = new StringJoiner(", ", "{", "}");
        String previous = "";
        try {
            for (int count = 0; in.hasRemaining() && count < FIELDS; count++) {
                int tag = Math.toIntExact(varint(in));
                if (tag >> 3 <= 0) {
                    return Optional.empty();
                }
                // In a pair of a key and a value, the first field names the second.
                String value = value(in, tag & 7, depth);
                fields.add((tag >> 3) + ": " + (Secrets.isSecret(previous, value) ? Secrets.MASK : value));
                previous = value.startsWith("\"") && !value.contains(Secrets.MASK)
                        ? value.substring(1, value.length() - 1) : "";
            }
        } catch (RuntimeException malformed) {
            return Optional.empty();
        }
        return Optional.of((in.hasRemaining() ? fields.add("...") : fields).toString());
    }

    private static String value(ByteBuffer in, int wireType, int depth) {
        return switch (wireType) {
            case 0 -> Long.toString(varint(in));
            case 1 -> "0x" + Long.toHexString(Long.reverseBytes(in.getLong()));
            case 2 -> delimited(in, Math.toIntExact(varint(in)), depth);
            case 5 -> "0x" + Integer.toHexString(Integer.reverseBytes(in.getInt()));
            default -> throw new IllegalArgumentException("wire type " + wireType);
        };
    }

    private static String delimited(ByteBuffer in, int length, int depth) {
        ByteBuffer bytes = in.slice(in.position(), length);
        in.position(in.position() + length);
        return WireText.exactly(bytes).filter(text -> !text.startsWith("\n"))
                .map(text -> '"' + Secrets.maskRaw(text, 0, text.length()) + '"')
                .or(() -> depth > 1 ? message(bytes, depth - 1) : Optional.empty()).orElse(MessageText.size(length));
    }

    /** Reads a number with seven bits in each byte, the lowest first. */
    static long varint(ByteBuffer in) {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            byte next = in.get();
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new IllegalArgumentException("a number has more than 64 bits");
    }
}

package dev.detsim.servers.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;

/** Shows the values in commands and rows. */
final class Values {
    private static final int LONGEST = 60;

    private Values() {
    }

    /** Consumes bytes, and returns them as a short line of text, or as their number if they are binary. */
    static String read(ByteBuffer in, int length) {
        String text = text(in, length);
        if (text.chars().anyMatch(c -> c == 0xfffd || Character.isISOControl(c) && !Character.isWhitespace(c))) {
            return "<" + length + " bytes>";
        }
        return (text.length() > LONGEST ? text.substring(0, LONGEST) + "…" : text).replaceAll("\\s+", " ");
    }

    /** Consumes bytes, and returns them as text. */
    static String text(ByteBuffer in, int length) {
        if (length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] bytes = new byte[length];
        in.get(bytes);
        return new String(bytes, UTF_8);
    }
}

package dev.detsim.servers.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;

/** Shows the values in commands and rows. */
final class Values {
    private static final int LONGEST = 60;

    private Values() {
    }

    /** Returns bytes as a short line of text, or as their number if they are binary. It does not consume them. */
    static String shown(ByteBuffer value) {
        String text = UTF_8.decode(value.duplicate()).toString();
        if (text.chars().anyMatch(c -> c == 0xfffd || (Character.isISOControl(c) && !Character.isWhitespace(c)))) {
            return "<" + value.remaining() + " bytes>";
        }
        return (text.length() > LONGEST ? text.substring(0, LONGEST) + "…" : text).replaceAll("\\s+", " ");
    }
}

package dev.detsim.servers.events;

import dev.detsim.core.secret.Secrets;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;

/**
 * A value of RESP2 or RESP3, the protocol of Redis. It has either a text or items.
 *
 * @param text  a short form for reports
 * @param bytes the whole of a bulk string, which every argument of a command is. Readers must not consume it
 */
record RespValue(char type, String text, ByteBuffer bytes, List<RespValue> items) {
    private static final int SHOWN_ITEMS = 10;

    static RespValue of(char type, String text) {
        return new RespValue(type, text, ByteBuffer.allocate(0), List.of());
    }

    static RespValue of(char type, List<RespValue> items) {
        return new RespValue(type, "", ByteBuffer.allocate(0), items);
    }

    /** Returns the text of an item in upper case, or an empty string if there is no such item. */
    String word(int index) {
        return index < items.size() ? items.get(index).text.toUpperCase(Locale.ROOT) : "";
    }

    /** Returns the first items without secrets, separated by spaces. */
    String maskedWords() {
        return String.join(" ", Secrets.maskWords(items.stream().limit(SHOWN_ITEMS).map(RespValue::toString).toList()))
                + (items.size() > SHOWN_ITEMS ? " and " + (items.size() - SHOWN_ITEMS) + " more" : "");
    }

    @Override
    public String toString() {
        if ("*~>%".indexOf(type) >= 0) {
            return "[" + maskedWords() + "]";
        }
        return type == '$' && (text.isEmpty() || text.contains(" ") && !text.startsWith("<")) ? '"' + text + '"' : text;
    }
}

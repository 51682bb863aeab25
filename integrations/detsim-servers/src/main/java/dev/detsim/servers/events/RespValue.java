package dev.detsim.servers.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.detsim.core.effect.ByteQueue;
import dev.detsim.core.secret.Secrets;
import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A value of RESP2 or RESP3, the protocol of Redis. It has either a text or items. */
record RespValue(char type, String text, List<RespValue> items) {
    private static final int MAX_DEPTH = 64;
    private static final int SHOWN_ITEMS = 10;

    /** Removes and returns the next value, or returns null if it is not complete yet. */
    static @Nullable RespValue poll(ByteQueue queue) {
        try {
            ByteBuffer in = queue.view();
            RespValue value = read(in, 0);
            queue.take(in.position());
            return value;
        } catch (BufferUnderflowException incomplete) {
            return null;
        }
    }

    private static RespValue read(ByteBuffer in, int depth) {
        char type = (char) in.get();
        String line = line(in);
        if (depth > MAX_DEPTH) {
            throw new UnsupportedOperationException("a value is nested too deeply");
        }
        if (type == '_' || (type == '$' || type == '*') && line.equals("-1")) {
            return new RespValue('_', "nil", List.of());
        }
        return switch (type) {
            case '+', '-', ':', ',', '#', '(' -> new RespValue(type, line, List.of());
            case '$', '=', '!' -> new RespValue(type, Values.read(in, Integer.parseInt(line)) + line(in), List.of());
            case '*', '~', '>' -> new RespValue(type, "", items(in, Long.parseLong(line), depth));
            case '%' -> new RespValue(type, "", items(in, 2 * Long.parseLong(line), depth));
            case '|' -> {
                List<RespValue> attributesAndValue = items(in, 2 * Long.parseLong(line) + 1, depth);
                yield attributesAndValue.get(attributesAndValue.size() - 1);
            }
            default -> throw new UnsupportedOperationException("it is not in the protocol RESP");
        };
    }

    private static List<RespValue> items(ByteBuffer in, long count, int depth) {
        var items = new ArrayList<RespValue>();
        while (items.size() < count) {
            items.add(read(in, depth + 1));
        }
        return items;
    }

    private static String line(ByteBuffer in) {
        var line = new ByteArrayOutputStream();
        for (byte next = in.get(); next != '\n'; next = in.get()) {
            line.write(next);
        }
        return line.toString(UTF_8).strip();
    }

    /** Returns the text of an item in upper case, or an empty string if there is no such item. */
    String word(int index) {
        return index < items.size() ? items.get(index).text.toUpperCase(Locale.ROOT) : "";
    }

    /** Returns the first items, separated by spaces. */
    String words() {
        return joined(UnaryOperator.identity());
    }

    /** Returns the same without secrets, for output. */
    String maskedWords() {
        return joined(Secrets::maskWords);
    }

    private String joined(UnaryOperator<List<String>> mask) {
        return String.join(" ", mask.apply(items.stream().limit(SHOWN_ITEMS).map(RespValue::toString).toList()))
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

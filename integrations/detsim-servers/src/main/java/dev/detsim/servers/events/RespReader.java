package dev.detsim.servers.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.detsim.core.effect.ByteQueue;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/** Splits one direction of a connection into the values of RESP2 or RESP3. It reads each byte once, however the bytes are split. */
final class RespReader {
    private static final int MAX_DEPTH = 64;
    private static final int LINE_END = 2;
    private static final int NO_STRING = -1;

    private final ByteQueue unread = new ByteQueue();
    private final Deque<Aggregate> open = new ArrayDeque<>();
    private final Consumer<RespValue> values;
    /** Number of unread bytes that are known to have no line break. */
    private int searched;
    /** The type and the length of the string whose bytes come next. */
    private char stringType;
    private int stringLength = NO_STRING;

    private record Aggregate(char type, long size, List<RespValue> items) {
    }

    RespReader(Consumer<RespValue> values) {
        this.values = values;
    }

    /** Adds bytes, and passes on each value that they complete. */
    void add(byte[] bytes) {
        unread.add(bytes);
        while (stringLength == NO_STRING ? findLineEnd() : unread.size() - LINE_END >= stringLength) {
            if (stringLength == NO_STRING) {
                ByteBuffer line = unread.take(searched + 1);
                searched = 0;
                readLine((char) line.get(), UTF_8.decode(line).toString().strip());
            } else {
                ByteBuffer string = unread.take(stringLength + LINE_END).limit(stringLength);
                stringLength = NO_STRING;
                complete(new RespValue(stringType, Values.shown(string), string, List.of()));
            }
        }
    }

    private boolean findLineEnd() {
        ByteBuffer bytes = unread.view();
        while (searched < bytes.limit() && bytes.get(searched) != '\n') {
            searched++;
        }
        return searched < bytes.limit();
    }

    private void readLine(char type, String line) {
        if (type == '_' || ((type == '$' || type == '*') && line.equals("-1"))) {
            complete(RespValue.of('_', "nil"));
            return;
        }
        switch (type) {
            case '+', '-', ':', ',', '#', '(' -> complete(RespValue.of(type, line));
            case '$', '=', '!' -> {
                stringType = type;
                stringLength = Math.toIntExact(Long.parseUnsignedLong(line));
            }
            case '*', '~', '>' -> begin(type, Long.parseLong(line));
            case '%' -> begin(type, 2 * Long.parseLong(line));
            case '|' -> begin(type, 2 * Long.parseLong(line) + 1); // attributes, and then the value that they describe
            default -> throw new UnsupportedOperationException("it is not in the protocol RESP");
        }
    }

    private void begin(char type, long size) {
        if (size <= 0) {
            complete(RespValue.of(type, List.of()));
        } else if (open.size() == MAX_DEPTH) {
            throw new UnsupportedOperationException("a value is nested too deeply");
        } else {
            open.push(new Aggregate(type, size, new ArrayList<>()));
        }
    }

    private void complete(RespValue value) {
        Aggregate parent = open.peek();
        if (parent == null) {
            values.accept(value);
        } else if (parent.items.add(value) && parent.items.size() == parent.size) {
            open.pop();
            complete(parent.type == '|' ? value : RespValue.of(parent.type, parent.items));
        }
    }
}

package dev.detsim.servers.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.detsim.core.effect.ByteQueue;
import dev.detsim.core.effect.WireText;
import dev.detsim.servers.common.SqlValue;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.BitSet;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The payload of a packet in the MySQL protocol, with the encodings of its values. */
record MySqlPacket(ByteBuffer in) {
    static final int OK = 0;
    static final int NULL = 0xfb;
    static final int EOF = 0xfe;
    static final int ERROR = 0xff;
    /** The bit of a parameter's type that marks an unsigned number. */
    static final int UNSIGNED = 0x8000;
    static final SqlValue NULL_VALUE = SqlValue.of("NULL");
    private static final int COLUMN_NAME_POSITION = 5;
    private static final int MAX_LENGTH = 0xffffff;

    /** Removes and returns the next packet, or returns null if it is not complete yet. */
    static @Nullable MySqlPacket poll(ByteQueue queue) {
        int length =
                queue.size() < Integer.BYTES ? 0 : queue.view().order(ByteOrder.LITTLE_ENDIAN).getInt() & MAX_LENGTH;
        if (length == MAX_LENGTH) {
            throw new UnsupportedOperationException("a message has 16 MB or more");
        }
        if (queue.size() < Integer.BYTES + length) {
            return null;
        }
        queue.take(Integer.BYTES);
        return new MySqlPacket(queue.take(length).order(ByteOrder.LITTLE_ENDIAN));
    }

    int peek() {
        return in.get(in.position()) & 0xff;
    }

    MySqlPacket skip(int length) {
        in.position(in.position() + length);
        return this;
    }

    /** Reads an unsigned number with this many bytes. */
    long fixed(int length) {
        long value = 0;
        for (int i = 0; i < length; i++) {
            value |= (in.get() & 0xffL) << Byte.SIZE * i;
        }
        return value;
    }

    /** Reads a length-encoded number. */
    long number() {
        long first = fixed(1);
        return first <= NULL ? first : fixed(first == 0xfc ? 2 : first == 0xfd ? 3 : 8);
    }

    /** Reads a value of a row in the text protocol. */
    SqlValue string() {
        boolean isNull = peek() == NULL;
        int length = (int) number();
        if (isNull) {
            return NULL_VALUE;
        }
        ByteBuffer value = in.slice(in.position(), length);
        skip(length);
        return new SqlValue(Values.shown(value), WireText.of(value));
    }

    /** Returns the fifth string of a column's definition, without consuming anything; empty if the definition has none. */
    String columnName() {
        var copy = new MySqlPacket(in.duplicate());
        try {
            return Stream.generate(copy::string).limit(COLUMN_NAME_POSITION).toList().get(COLUMN_NAME_POSITION - 1)
                    .shown();
        } catch (BufferUnderflowException | IndexOutOfBoundsException tooShort) {
            return "";
        }
    }

    String rest() {
        return UTF_8.decode(in).toString();
    }

    /** Reads the bitmap that marks the nulls among this many values. */
    BitSet nulls(int count) {
        int length = (count + Byte.SIZE - 1) / Byte.SIZE;
        BitSet nulls = BitSet.valueOf(in.slice(in.position(), length));
        skip(length);
        return nulls;
    }

    /** Reads a value in the binary protocol. The cases are the protocol's {@code MYSQL_TYPE} constants. */
    SqlValue value(int type) {
        return switch (type & 0xff) {
            case 1 -> SqlValue.of(integer(1, type));
            case 2, 13 -> SqlValue.of(integer(2, type));
            case 3, 9 -> SqlValue.of(integer(4, type));
            case 8 -> SqlValue.of(integer(8, type));
            case 4 -> SqlValue.of(Float.toString(in.getFloat()));
            case 5 -> SqlValue.of(Double.toString(in.getDouble()));
            case 7, 10, 12 -> SqlValue.of(timestamp((int) fixed(1)));
            case 0, 246 -> string();
            default -> {
                SqlValue text = string();
                yield new SqlValue("'" + text.shown() + "'", text.whole());
            }
        };
    }

    private String integer(int length, int type) {
        int unused = Long.SIZE - Byte.SIZE * length;
        return (type & UNSIGNED) != 0 ? Long.toUnsignedString(fixed(length))
                : Long.toString(fixed(length) << unused >> unused);
    }

    private String timestamp(int length) {
        int end = in.position() + length;
        String date =
                length < 4 ? "0000-00-00" : String.format(Locale.ROOT, "%04d-%02d-%02d", fixed(2), fixed(1), fixed(1));
        String time = length < 7 ? "" : String.format(Locale.ROOT, " %02d:%02d:%02d", fixed(1), fixed(1), fixed(1));
        String fraction = length < 11 ? "" : String.format(Locale.ROOT, ".%06d", fixed(4));
        in.position(end);
        return "'" + date + time + fraction + "'";
    }
}

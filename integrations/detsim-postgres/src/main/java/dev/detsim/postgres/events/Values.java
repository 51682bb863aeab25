package dev.detsim.postgres.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.detsim.core.effect.WireText;
import dev.detsim.postgres.events.Messages.Message;
import dev.detsim.servers.common.SqlValue;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/** Formats parameters and result columns as SQL literals. */
final class Values {
    private static final int LONGEST = 40;
    // The object IDs of built-in types, from the catalog pg_type.
    private static final int BOOL = 16;
    private static final int INT8 = 20;
    private static final int INT2 = 21;
    private static final int INT4 = 23;
    private static final int TEXT = 25;
    private static final int FLOAT4 = 700;
    private static final int FLOAT8 = 701;
    private static final int VARCHAR = 1043;
    private static final int UUID_TYPE = 2950;
    private static final int JSONB = 3802;
    /** The types of numbers, IDs and times. Their bytes can look like text by chance. */
    private static final Set<Integer> WITHOUT_TEXT =
            Set.of(INT2, INT4, INT8, FLOAT4, FLOAT8, UUID_TYPE, 1082, 1083, 1114, 1184, 1186, 1266, 1700);

    private Values() {
    }

    /** Reads a count, and as many values. No format means text, and one format applies to all values. */
    static List<SqlValue> read(Message message, int[] formats, int[] types) {
        var values = new ArrayList<SqlValue>();
        for (int i = 0, count = message.count(); i < count; i++) {
            boolean isBinary = formats.length > 0 && formats[formats.length == 1 ? 0 : i] == 1;
            ByteBuffer value = message.value();
            int type = i < types.length ? types[i] : 0;
            values.add(value == null ? SqlValue.of("null")
                    : new SqlValue(literal(value.duplicate(), isBinary, type), wholeText(value, isBinary, type),
                            type == TEXT || type == VARCHAR));
        }
        return values;
    }

    private static String wholeText(ByteBuffer value, boolean isBinary, int type) {
        if (isBinary && type == BOOL) {
            return literal(value, true, type);
        } else if (isBinary && WITHOUT_TEXT.contains(type)) {
            return "";
        }
        // The binary form of jsonb is its text after a version number.
        return WireText.of(isBinary && type == JSONB ? value.position(1) : value);
    }

    private static String literal(ByteBuffer value, boolean isBinary, int type) {
        if (!isBinary || type == TEXT || type == VARCHAR) {
            String text = UTF_8.decode(value).toString();
            return text.matches("-?[0-9.]{1,20}") && type != TEXT && type != VARCHAR ? text : quoted(text);
        }
        return switch (type) {
            case BOOL -> value.get() == 0 ? "'f'" : "'t'";
            case INT2 -> Short.toString(value.getShort());
            case INT4 -> Integer.toString(value.getInt());
            case INT8 -> Long.toString(value.getLong());
            case FLOAT4 -> Float.toString(value.getFloat());
            case FLOAT8 -> Double.toString(value.getDouble());
            case UUID_TYPE -> quoted(new UUID(value.getLong(), value.getLong()).toString());
            default -> {
                byte[] bytes = new byte[Math.min(value.remaining(), LONGEST)];
                value.get(bytes);
                yield quoted("\\x" + HexFormat.of().formatHex(bytes));
            }
        };
    }

    private static String quoted(String text) {
        return "'" + (text.length() > LONGEST ? text.substring(0, LONGEST) + "…" : text).replaceAll("\\s", " ") + "'";
    }
}

package dev.detsim.servers.events;

import dev.detsim.core.effect.ByteQueue;
import dev.detsim.core.effect.WireText;
import dev.detsim.core.sql.ParsedSql;
import dev.detsim.servers.common.SqlStatement;
import dev.detsim.servers.common.SqlValue;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The text of a statement, and the types that the client and the server have sent for it. */
final class MySqlPrepared {
    /** The flag of a bulk execution that has the types of its parameters. */
    private static final int HAS_TYPES = 128;

    final List<Integer> columnTypes = new ArrayList<>();
    final List<String> columnNames = new ArrayList<>();
    /** An estimate until the server has answered. A client need not wait for that. */
    int parameterCount;
    private final ParsedSql parsed;
    private final List<Integer> parameterTypes = new ArrayList<>();
    /** The values that were sent before the next execution, by the index of their parameter. */
    private final Map<Integer, ByteQueue> streamed = new TreeMap<>();

    MySqlPrepared(ParsedSql parsed) {
        this.parsed = parsed;
        parameterCount = parsed.parameterCount();
    }

    /** Reads a part of a value that is sent before its execution. */
    void readStreamed(MySqlPacket packet) {
        ByteQueue value = streamed.computeIfAbsent((int) packet.fixed(2), index -> new ByteQueue());
        byte[] part = new byte[packet.in().remaining()];
        packet.in().get(part);
        value.add(part);
    }

    /** Reads the values of parameters, or of a query's attributes. */
    List<SqlValue> readValues(MySqlPacket packet, int count, boolean hasNames) {
        BitSet nulls = packet.nulls(count);
        if (count > 0 && packet.fixed(1) == 1) {
            readTypes(packet, count, hasNames);
        }
        var values = new ArrayList<SqlValue>();
        for (int i = 0; i < count; i++) {
            ByteQueue sent = streamed.get(i);
            values.add(sent != null ? new SqlValue("?", WireText.of(sent.view()))
                    : nulls.get(i) ? MySqlPacket.NULL_VALUE : packet.value(parameterTypes.get(i)));
        }
        streamed.clear();
        return values;
    }

    private void readTypes(MySqlPacket packet, int count, boolean hasNames) {
        parameterTypes.clear();
        while (parameterTypes.size() < count) {
            parameterTypes.add((int) packet.fixed(2));
            packet.skip(hasNames ? (int) packet.number() : 0);
        }
    }

    /** Reads the values of all rows of MariaDB's bulk execution. A byte before each value is zero unless that is null or the default. */
    List<SqlValue> readBulk(MySqlPacket packet) {
        if ((packet.fixed(2) & HAS_TYPES) != 0) {
            readTypes(packet, parameterCount, false);
        }
        var values = new ArrayList<SqlValue>();
        while (packet.in().hasRemaining()) {
            int type = parameterTypes.get(values.size() % parameterTypes.size());
            values.add(new SqlValue("?", (packet.fixed(1) == 0 ? packet.value(type) : MySqlPacket.NULL_VALUE).whole()));
        }
        return values;
    }

    /** Reads a row of the result. The bitmap of a binary row starts with two unused bits. */
    List<SqlValue> readRow(MySqlPacket packet, boolean isBinary) {
        BitSet nulls = isBinary ? packet.skip(1).nulls(columnTypes.size() + 2) : new BitSet();
        var values = new ArrayList<SqlValue>();
        for (int type : columnTypes) {
            values.add(!isBinary ? packet.string()
                    : nulls.get(values.size() + 2) ? MySqlPacket.NULL_VALUE : packet.value(type));
        }
        return values;
    }

    /** Drivers put their name into a comment before their own statements. */
    SqlStatement with(List<SqlValue> parameters) {
        return new SqlStatement(parsed, parameters,
                SqlStatement.shortened(parsed, parameters).replaceFirst("^/\\* .*?\\*/ ?", ""));
    }
}

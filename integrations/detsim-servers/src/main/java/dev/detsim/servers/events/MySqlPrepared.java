package dev.detsim.servers.events;

import dev.detsim.servers.common.SqlStatement;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The text of a statement, and the types that the client and the server have sent for it. */
final class MySqlPrepared {
    /** Matches the text in which a question mark is no parameter, or else a parameter. */
    private static final Pattern TOKEN = Pattern.compile("'(?:[^'\\\\]++|\\\\.)*+'|\"[^\"]*\"|`[^`]*`|/\\*.*?\\*/|\\?");

    final List<Integer> columnTypes = new ArrayList<>();
    final List<String> columnNames = new ArrayList<>();
    /** The parameters whose values were sent before the next execution. */
    final BitSet streamed = new BitSet();
    /** An estimate until the server has answered. A client need not wait for that. */
    int parameterCount;
    private final String source;
    private final String line;
    private final List<Integer> parameterTypes = new ArrayList<>();

    MySqlPrepared(String source) {
        this.source = source;
        line = SqlStatement.shortened(source.replaceFirst("^/\\* .*?\\*/", ""));
        parameterCount = (int) TOKEN.matcher(source).results().filter(token -> token.group().equals("?")).count();
    }

    /** Reads the values of parameters, or of a query's attributes. */
    List<String> readValues(MySqlPacket packet, int count, boolean hasNames) {
        BitSet nulls = packet.nulls(count);
        if (count > 0 && packet.fixed(1) == 1) {
            parameterTypes.clear();
            while (parameterTypes.size() < count) {
                parameterTypes.add((int) packet.fixed(2));
                packet.skip(hasNames ? (int) packet.number() : 0);
            }
        }
        var values = new ArrayList<String>();
        for (int i = 0; i < count; i++) {
            values.add(streamed.get(i) ? "?" : nulls.get(i) ? "NULL" : packet.value(parameterTypes.get(i)));
        }
        streamed.clear();
        return values;
    }

    /** Reads a row of the result. The bitmap of a binary row starts with two unused bits. */
    List<String> readRow(MySqlPacket packet, boolean isBinary) {
        BitSet nulls = isBinary ? packet.skip(1).nulls(columnTypes.size() + 2) : new BitSet();
        var values = new ArrayList<String>();
        for (int type : columnTypes) {
            values.add(!isBinary ? packet.string() : nulls.get(values.size() + 2) ? "NULL" : packet.value(type));
        }
        return values;
    }

    SqlStatement with(List<String> parameters) {
        Iterator<String> next = parameters.iterator();
        return new SqlStatement(source, TOKEN.matcher(line).replaceAll(token -> Matcher
                .quoteReplacement(token.group().equals("?") && next.hasNext() ? next.next() : token.group())));
    }
}

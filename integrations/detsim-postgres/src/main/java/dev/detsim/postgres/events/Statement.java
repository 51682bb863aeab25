package dev.detsim.postgres.events;

import dev.detsim.core.sql.ParsedSql;
import dev.detsim.servers.common.SqlStatement;
import dev.detsim.servers.common.SqlValue;
import java.util.List;

/** A statement in PostgreSQL's protocol. */
final class Statement extends SqlStatement {
    final int[] resultFormats;

    Statement(ParsedSql parsed) {
        this(parsed, List.of(), new int[0]);
    }

    Statement(ParsedSql parsed, List<SqlValue> parameters, int[] resultFormats) {
        super(parsed, parameters);
        this.resultFormats = resultFormats.clone();
    }
}

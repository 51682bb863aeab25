package dev.detsim.tests.postgres;

import dev.detsim.Sim;
import dev.detsim.check.History;
import dev.detsim.check.Isolation;
import dev.detsim.check.Transaction;
import dev.detsim.postgres.Postgres;
import dev.detsim.workload.ListAppendWorkload;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;

/** Performs list-append transactions on PostgreSQL. */
record ListsClient(Connection connection) implements ListAppendWorkload.Client {

    /** Runs the workload at a JDBC isolation level, and checks it against {@code promised}. */
    static History<Transaction, List<List<Long>>> run(Sim sim, int level, Isolation promised) throws Exception {
        var db = Postgres.start(sim, "db");
        Sql.run(db, "create table lists (key text primary key, items bigint[])");
        return new ListAppendWorkload(promised, client -> {
            var connection = Sql.transaction(db);
            connection.setTransactionIsolation(level);
            return new ListsClient(connection);
        }).neverHappened(e -> e instanceof SQLException sql && "40001".equals(sql.getSQLState())).operations(30)
                .run(sim);
    }

    @Override
    public List<Long> read(String key) throws SQLException {
        String items = Sql.run(connection, "select array_to_string(items, ' ') from lists where key = ?", key);
        return items.isEmpty() ? List.of() : Stream.of(items.split(" ")).map(Long::valueOf).toList();
    }

    @Override
    public void append(String key, long value) throws SQLException {
        Sql.run(connection,
                "insert into lists values (?, array[?]) on conflict (key) do update set items = lists.items || excluded.items",
                key, value);
    }

    @Override
    public void commit() throws SQLException {
        connection.commit();
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}

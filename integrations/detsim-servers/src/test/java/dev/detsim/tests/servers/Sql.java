package dev.detsim.tests.servers;

import dev.detsim.Faults;
import dev.detsim.Sim;
import dev.detsim.check.History;
import dev.detsim.check.Isolation;
import dev.detsim.check.Transaction;
import dev.detsim.servers.MySql;
import dev.detsim.workload.ListAppendWorkload;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** A client of MySQL or MariaDB. */
record Sql(Connection connection) implements ListAppendWorkload.Client {
    /** Returns the first value of a statement's result, or an empty string. */
    static String run(Connection connection, String sql, Object... parameters) throws SQLException {
        try (var statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            return statement.execute() && statement.getResultSet().next() ? statement.getResultSet().getString(1) : "";
        }
    }

    /** Runs list-append transactions with default faults, at a JDBC isolation level. */
    static History<Transaction, List<List<Long>>> appendToLists(Sim sim, MySql db, int level, Isolation promised)
            throws Exception {
        run(db.connect(), "create table lists (name varchar(20) primary key, items text)");
        sim.faults(Faults.swarm().quorum(0), List.of(db.node()));
        return new ListAppendWorkload(promised, _ -> {
            Connection connection = db.connect();
            connection.setAutoCommit(false);
            connection.setTransactionIsolation(level);
            run(connection, "set wait_timeout = 10"); // frees the locks of a connection that a fault has silenced
            return new Sql(connection);
        }).neverHappened(e -> e instanceof SQLException sql && "40001".equals(sql.getSQLState())).operations(20)
                .duration(Duration.ofSeconds(4)).run(sim);
    }

    @Override
    public List<Long> read(String key) throws SQLException {
        String items = run(connection, "select items from lists where name = ?", key);
        return items.isEmpty() ? List.of() : Stream.of(items.split(" ")).map(Long::valueOf).toList();
    }

    @Override
    public void append(String key, long value) throws SQLException {
        run(connection, "insert into lists values (?, ?) on duplicate key update items = concat(items, ' ', ?)", key,
                value, value);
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

package dev.detsim.tests.postgres;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.detsim.postgres.Postgres;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;

/** Short forms of JDBC calls. */
final class Sql {
    private Sql() {
    }

    /** Returns the first column of the first row, or the empty string if there is none. */
    static String run(Connection connection, String sql, Object... parameters) throws SQLException {
        try (var statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            return statement.execute() && statement.getResultSet().next()
                    ? String.valueOf(statement.getResultSet().getString(1)) : "";
        }
    }

    /** Runs a statement on a new connection. */
    static String run(Postgres db, String sql) throws SQLException {
        try (var connection = db.connect()) {
            return run(connection, sql);
        }
    }

    /** Returns the SQLSTATE with which a statement fails, or {@code ok}. */
    static String state(Connection connection, String sql) {
        try {
            run(connection, sql);
            return "ok";
        } catch (SQLException e) {
            return e.getSQLState();
        }
    }

    static Connection transaction(Postgres db) throws SQLException {
        var connection = db.connect();
        connection.setAutoCommit(false);
        return connection;
    }

    static HikariDataSource pool(Postgres db, int size) {
        var config = new HikariConfig();
        config.setJdbcUrl(db.jdbcUrl());
        config.setUsername(db.user());
        config.setPassword(db.password());
        config.setMaximumPoolSize(size);
        config.setInitializationFailTimeout(-1);
        return new HikariDataSource(config);
    }

    static <T> FutureTask<T> inBackground(Callable<T> call) {
        var task = new FutureTask<>(call);
        new Thread(task).start();
        return task;
    }
}

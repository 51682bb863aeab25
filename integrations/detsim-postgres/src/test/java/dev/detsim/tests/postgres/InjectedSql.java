package dev.detsim.tests.postgres;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javax.sql.DataSource;
import org.postgresql.jdbc.PgConnection;

/** The main code of {@link InjectedSqlTest}. Each method describes what its caller sees. The table rejects a negative number. */
final class InjectedSql {
    private InjectedSql() {
    }

    private static String describe(SQLException thrown) {
        return thrown.getClass().getName() + (thrown instanceof BatchUpdateException batch
                ? Arrays.toString(batch.getUpdateCounts()) + batch.getNextException().getClass().getName() : "");
    }

    static String insert(Connection connection, int number) {
        try (var statement = connection.createStatement()) {
            statement.execute("insert into t values (" + number + ")");
            return "inserted";
        } catch (SQLException e) {
            return describe(e);
        }
    }

    static String insertAll(Connection connection, int number) {
        try (var statement = connection.prepareStatement("insert into t values (?)")) {
            for (int row = 0; row < 3; row++) {
                statement.setInt(1, number);
                statement.addBatch();
            }
            return Arrays.toString(statement.executeBatch());
        } catch (SQLException e) {
            return describe(e);
        }
    }

    static String commit(PgConnection connection) {
        try {
            connection.commit();
            return "committed";
        } catch (SQLException e) {
            return describe(e);
        }
    }

    static String connect(DataSource source) {
        try (var _ = source.getConnection()) {
            return "connected";
        } catch (SQLException e) {
            return describe(e);
        }
    }

    static String borrow(HikariDataSource pool) {
        try (var _ = pool.getConnection()) {
            return "borrowed";
        } catch (SQLException e) {
            return describe(e);
        }
    }

    /** Returns what a transaction does after an error: the SQLSTATE of its next statement, and the rows that a commit then stores. */
    static List<String> goOn(Connection connection, List<Savepoint> savepoints) throws SQLException {
        var seen = new ArrayList<String>();
        for (Savepoint savepoint : savepoints) {
            connection.rollback(savepoint);
        }
        try {
            Sql.run(connection, "insert into t values (9)");
        } catch (SQLException e) {
            seen.add(e.getSQLState());
        }
        connection.commit();
        seen.add(Sql.run(connection, "select count(*) from t"));
        return seen;
    }
}

package dev.detsim.core.world.handling;

import dev.detsim.core.trace.CallError;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.SQLTransientConnectionException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Produces the exception of a failing JDBC call. It runs a statement that raises an error on the program's own connection, so the exception is the
 * driver's, and the database, the driver and the pool treat the transaction as after any real error. Only a mock, which raises nothing, gets one of
 * JDBC's own exceptions. All methods run the program's code, so call them in a simulated thread, and not in real mode.
 */
final class DatabaseErrors {
    private static final String MESSAGE = CallError.SQL_ERROR.message();
    private static final String GENERAL_ERROR = "HY000";
    /** PostgreSQL has no general error. */
    private static final String IO_ERROR = "58030";
    private static final String SERIALIZATION_FAILURE = "40001";
    private static final String UNABLE_TO_CONNECT = "08001";

    private interface Call {
        void run() throws SQLException;
    }

    private DatabaseErrors() {
    }

    /** Returns the exception of a call on a connection, a statement or a result set. A failed commit has rolled back. */
    static SQLException ofCall(Object receiver, String method) {
        if (receiver instanceof Connection connection && commits(connection, method)) {
            var raised = thrownBy(() -> raise(connection, SERIALIZATION_FAILURE));
            return thrownBy(connection::rollback).or(() -> raised)
                    .orElseGet(() -> new SQLTransactionRollbackException(MESSAGE, SERIALIZATION_FAILURE));
        }
        return thrownBy(() -> raise(connectionOf(receiver), GENERAL_ERROR))
                .orElseGet(() -> new SQLException(MESSAGE, GENERAL_ERROR));
    }

    /** A change to automatic commits also ends the transaction. */
    private static boolean commits(Connection connection, String method) {
        try {
            return method.equals("commit") || (method.equals("setAutoCommit") && !connection.getAutoCommit());
        } catch (SQLException | RuntimeException | AssertionError closedOrMocked) {
            return false;
        }
    }

    /** Returns the exception of a batch whose rows all fail, and empties the batch. */
    static SQLException ofBatch(Statement batch, int rows) {
        var raised = thrownBy(() -> raiseInBatch(batch.getConnection(), rows));
        var _ = thrownBy(batch::clearBatch);
        return raised.orElseGet(() -> {
            int[] counts = new int[rows];
            Arrays.fill(counts, Statement.EXECUTE_FAILED);
            return new BatchUpdateException(MESSAGE, GENERAL_ERROR, counts);
        });
    }

    /** Closes a connection that the program must not get, and returns the exception of its {@code getConnection}. */
    @SuppressWarnings("ReferenceEquality")
    static SQLException ofConnecting(Connection connection) {
        var raised = thrownBy(() -> {
            // A pool's connection wraps the driver's. A pool reports in its own words that it has none to lend.
            if (connection.unwrap(Connection.class) == connection) {
                raise(connection, UNABLE_TO_CONNECT);
            }
        });
        var _ = thrownBy(connection::close);
        return raised.orElseGet(() -> new SQLTransientConnectionException(MESSAGE, UNABLE_TO_CONNECT));
    }

    private static Optional<SQLException> thrownBy(Call call) {
        try {
            call.run();
            return Optional.empty();
        } catch (SQLException raised) {
            return Optional.of(raised);
        } catch (RuntimeException | AssertionError unexpectedCallOfAMock) {
            return Optional.empty();
        }
    }

    /** The result set of a query for metadata has no statement. */
    private static @Nullable Connection connectionOf(@Nullable Object receiver) throws SQLException {
        return switch (receiver) {
            case Connection connection -> connection;
            case Statement statement -> statement.getConnection();
            case ResultSet rows -> connectionOf(rows.getStatement());
            case null, default -> null;
        };
    }

    private static void raise(@Nullable Connection connection, String state) throws SQLException {
        if (connection != null) {
            String sql = raising(connection, state);
            try (Statement statement = connection.createStatement()) {
                statement.execute(sql);
            }
        }
    }

    private static void raiseInBatch(Connection connection, int rows) throws SQLException {
        String sql = raising(connection, GENERAL_ERROR);
        try (Statement statement = connection.createStatement()) {
            for (int row = 0; row < rows; row++) {
                statement.addBatch(sql);
            }
            statement.executeBatch();
        }
    }

    /** Returns a statement that fails with an SQLSTATE. A database without the standard's {@code SIGNAL} rejects it, which is a real error too. */
    private static String raising(Connection connection, String state) throws SQLException {
        return switch (connection.getMetaData().getDatabaseProductName()) {
            case "PostgreSQL" -> "do $$ begin raise exception '" + MESSAGE + "' using errcode = '"
                    + (state.equals(GENERAL_ERROR) ? IO_ERROR : state) + "'; end $$";
            case "H2" -> "set @detsim = signal('" + state + "', '" + MESSAGE + "')";
            default -> "signal sqlstate '" + state + "' set message_text = '" + MESSAGE + "'";
        };
    }
}

package dev.detsim.core.world.handling;

import dev.detsim.core.trace.CallError;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.SQLTransientConnectionException;
import java.sql.Statement;
import java.sql.Wrapper;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** The JDBC connections that the main code has obtained. A pool can close one in many ways, so each is asked for its state after the test. */
final class JdbcConnections {
    private static final StackWalker WALKER = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    private final List<Handle> handles = new ArrayList<>();

    /** The state of a connection. */
    enum State {
        CLOSED, OPEN, IN_TRANSACTION
    }

    /** Stands for a connection, whose own {@code equals} must not run. */
    static final class Handle {
        /** What the latest check has found. A connection that was never checked counts as closed. */
        State state = State.CLOSED;
        final Connection connection;

        private Handle(Connection connection) {
            this.connection = connection;
        }
    }

    /** Returns whether the running thread is inside a {@code DataSource}, which then owns the connections that it obtains. Call it in real mode. */
    static boolean isInDataSource() {
        return WALKER
                .walk(frames -> frames.anyMatch(frame -> DataSource.class.isAssignableFrom(frame.getDeclaringClass())));
    }

    /** Returns whether the running thread is inside a driver or a pool, other than one of the main code. Call it in real mode. */
    static boolean isInDriver(MainCode code) {
        return WALKER.walk(frames -> frames.map(StackWalker.StackFrame::getDeclaringClass)
                .anyMatch(type -> (Wrapper.class.isAssignableFrom(type) || Driver.class.isAssignableFrom(type))
                        && !code.isMain(type.getName())));
    }

    /**
     * Returns the exception of a call that the database refuses, and leaves the state that JDBC specifies for it. The connection stays usable.
     * This runs the program's code.
     */
    static SQLException fail(@Nullable Object receiver, String method) throws SQLException {
        String message = CallError.SQL_ERROR.message();
        if (receiver instanceof Connection connection && method.equals("commit")) {
            connection.rollback();
            return new SQLTransactionRollbackException(message, "40001");
        } else if (receiver instanceof Statement statement && method.endsWith("Batch")) {
            statement.clearBatch();
            return new BatchUpdateException(message, "HY000", new int[0]);
        }
        return method.equals("getConnection") ? new SQLTransientConnectionException(message, "08001")
                : new SQLException(message, "HY000");
    }

    /** Adds a connection. Call it in real mode. */
    Handle add(Object connection) {
        var handle = new Handle((Connection) connection);
        handles.add(handle);
        return handle;
    }

    /** Updates the states, and returns whether a connection is open. This runs the program's code, so call it in a simulated thread, and not in real mode. */
    boolean check() {
        for (Handle handle : List.copyOf(handles)) {
            handle.state = State.CLOSED;
            try {
                if (!handle.connection.isClosed()) {
                    handle.state = State.OPEN;
                    handle.state = handle.connection.getAutoCommit() ? State.OPEN : State.IN_TRANSACTION;
                }
            } catch (SQLException | RuntimeException broken) {
                // The state that was found so far holds. The test's teardown may have closed the pool.
            }
        }
        handles.removeIf(handle -> handle.state == State.CLOSED);
        return !handles.isEmpty();
    }
}

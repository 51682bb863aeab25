package dev.detsim.core.world.handling;

import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.sql.Wrapper;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;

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

    /** Adds a connection. Call it in real mode. */
    Handle add(Connection connection) {
        var handle = new Handle(connection);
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

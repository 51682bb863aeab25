package java.lang;

import dev.detsim.hooks.Nullable;

/** The hooks of JDBC. */
public final class DetsimJdbcHooks {
    private DetsimJdbcHooks() {
    }

    /** Passes a connection that the program has obtained to the world's observer, which can close it and make the call fail. */
    public static @Nullable Object connected(@Nullable Object connection) throws Exception {
        DetsimObserver observer = DetsimObserver.current();
        if (observer != null && connection != null) {
            observer.connected(connection);
        }
        return connection;
    }

    /** Called before a call that changes a batch, or that needs the database. The observer can make the latter fail. */
    public static void calls(@Nullable Object receiver, String method) throws Exception {
        DetsimObserver observer = DetsimObserver.current();
        if (observer != null) {
            observer.callsJdbc(receiver, method);
        }
    }
}

package java.lang;

import dev.detsim.hooks.Nullable;

/** The hooks of JDBC. */
public final class DetsimJdbcHooks {
    private DetsimJdbcHooks() {
    }

    /** Passes a connection that the program has obtained to the world's observer, if there is one. */
    public static @Nullable Object connected(@Nullable Object connection) {
        DetsimObserver observer = DetsimObserver.current();
        if (observer != null && connection != null) {
            observer.connected(connection);
        }
        return connection;
    }

    /** Called before a call that needs the database, which the observer can make fail. The receiver is null for a static method. */
    public static void calls(@Nullable Object receiver, String method) throws Exception {
        DetsimObserver observer = DetsimObserver.current();
        if (observer != null) {
            observer.callsJdbc(receiver, method);
        }
    }
}

package dev.detsim.runner.launch;

import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Forwards calls to a host in another JVM or class loader. If that JVM dies, only the running test fails, and the next gets a new one. */
final class RemoteHost implements TestHost {
    private final Callable<Connection> connect;
    private final Consumer<Connection> release;
    private final HostMessage.Open open;
    private @Nullable Connection connection;

    RemoteHost(Callable<Connection> connect, Consumer<Connection> release, HostMessage.Open open) {
        this.connect = connect;
        this.release = release;
        var properties = new TreeMap<>(open.properties());
        properties.put(BuildStart.PROPERTY, BuildStart.text());
        this.open = new HostMessage.Open(open.hostClass(), open.parameters(), properties);
    }

    @Override
    public void start() throws Throwable {
        connection();
    }

    @Override
    public List<Case> cases(String test) throws Throwable {
        return call(connection(), new HostMessage.ListCases(test), () -> false).cases();
    }

    @Override
    public void prepare(Case test) throws Throwable {
        call(connection(), new HostMessage.Prepare(test), () -> false);
    }

    @Override
    public Duration timeAhead(Case test) throws Throwable {
        return call(connection(), new HostMessage.TimeAhead(test), () -> false).timeAhead();
    }

    @Override
    public List<String> run(Case test, BooleanSupplier isCanceled) throws Throwable {
        return call(connection(), new HostMessage.Run(test), isCanceled).incomplete();
    }

    private Connection connection() throws Throwable {
        if (connection == null || !connection.isOpen()) {
            var fresh = connect.call();
            try {
                call(fresh, open, () -> false);
            } catch (Throwable e) {
                release.accept(fresh);
                throw e;
            }
            connection = fresh;
        }
        return connection;
    }

    private static HostMessage.Done call(Connection to, HostMessage request, BooleanSupplier isCanceled)
            throws Throwable {
        var done = to.call(request, isCanceled);
        var failure = done.failure();
        if (failure != null) {
            throw failure.toThrowable();
        }
        return done;
    }

    @Override
    public void close() {
        if (connection != null && connection.isOpen()) {
            try {
                call(connection, new HostMessage.Close(), () -> false);
            } catch (Throwable e) {
                throw new IllegalStateException("cannot finish the test run: " + e, e);
            } finally {
                release.accept(connection);
            }
        }
    }
}

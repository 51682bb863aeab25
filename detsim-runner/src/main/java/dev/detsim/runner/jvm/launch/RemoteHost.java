package dev.detsim.runner.jvm.launch;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Forwards calls to a host in another JVM or class loader. If that JVM dies, only the running test fails, and the next gets a new one. */
final class RemoteHost implements TestHost {
    private final Callable<Connection> connect;
    private final Consumer<Connection> release;
    /** Is called after the connection is made, because a daemon proposes the start date. */
    private final Supplier<HostMessage.Open> open;
    private @Nullable Connection connection;

    RemoteHost(Callable<Connection> connect, Consumer<Connection> release, String hostClass,
            Map<String, String> parameters) {
        this.connect = connect;
        this.release = release;
        var properties = new TreeMap<>(JvmArguments.inheritedProperties(System.getProperties()));
        open = () -> {
            properties.put(BuildStart.PROPERTY, BuildStart.text());
            return new HostMessage.Open(hostClass, parameters, properties);
        };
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

    /** Such a host has state, so it cannot be replaced after its JVM has died. */
    @Override
    public byte[] exchange(byte[] request, UnaryOperator<byte[]> client, BooleanSupplier isCanceled) throws Throwable {
        var to = connection == null ? connection() : connection;
        return checked(to.call(new HostMessage.Exchange(request), client, isCanceled)).payload();
    }

    private Connection connection() throws Throwable {
        if (connection == null || !connection.isOpen()) {
            var fresh = connect.call();
            try {
                call(fresh, open.get(), () -> false);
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
        return checked(to.call(request, UnaryOperator.identity(), isCanceled));
    }

    private static HostMessage.Done checked(HostMessage.Done done) throws Throwable {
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

package dev.detsim.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.detsim.Fault;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.postgres.server.Cluster;
import dev.detsim.postgres.server.Initdb;
import dev.detsim.postgres.server.Settings;
import dev.detsim.postgres.server.Template;
import dev.detsim.postgres.server.Workspace;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * A real PostgreSQL server as a node of a simulation:
 *
 * <pre>{@code
 * Postgres db = Postgres.start(sim, "db");
 * sim.node("app").main(App.class, db.jdbcUrl(), db.user(), db.password()).start();
 * sim.faults(Faults.swarm(), List.of(db.node()));
 * }</pre>
 *
 * <p>The server is an unmodified PostgreSQL 15 to 18 on Linux, whose processes run only when the simulation lets them. The seed decides the
 * order of statements and of lock waiters. Clocks, timeouts and random values are the simulation's. Clients connect over the simulated network.
 * After a kill, the server recovers from its write-ahead log. Its files are not on the simulated disk, so disk faults do not affect it.
 *
 * <p>Each run gets a server of its own, which is removed when the run ends. The system property {@code detsim.postgres} or the environment
 * variable {@code DETSIM_POSTGRES} selects an installation. By default, detsim asks {@code pg_config}, searches the usual directories, and
 * then uses the {@code io.zonky.test.postgres} binaries on the class path.
 */
public final class Postgres {
    private final ServerNode server;
    private final Node node;
    private final Cluster cluster;
    private final List<String> notices;

    /** Code that fills a new database, for example by running Flyway. */
    @FunctionalInterface
    public interface Migration {
        /** Runs against a server in a simulation of its own. */
        void run(Postgres db) throws Exception;
    }

    Postgres(ServerNode server, Cluster cluster, List<String> notices) {
        this.server = server;
        node = server.node;
        this.cluster = cluster;
        this.notices = notices;
    }

    /**
     * Starts a server with an empty database on a new node, and returns when it accepts connections.
     *
     * @throws PostgresException if there is no supported server on this machine
     */
    public static Postgres start(Sim sim, String name) throws InterruptedException {
        return start(sim, name, Map.of());
    }

    /**
     * Starts a server with settings, as {@code postgres -c name=value} does. The additional setting {@code locale} selects the locale of the
     * database: {@code C} (the default), {@code C.UTF-8}, or a name such as {@code en_US.utf8}, which gets ICU's rules for that language.
     *
     * @throws PostgresException if there is no supported server on this machine, or a simulation cannot honor a setting
     */
    public static Postgres start(Sim sim, String name, Map<String, String> settings) throws InterruptedException {
        return start(sim, name, Cluster.DEFAULT, settings);
    }

    /**
     * Starts a server whose database was prepared by {@code migration}. The migration runs once in each JVM, and every run starts with a
     * copy of its result. It must therefore do the same each time: pass a static method, or a lambda that captures no variable.
     *
     * @throws PostgresException if there is no supported server on this machine, or the migration fails
     */
    public static Postgres start(Sim sim, String name, Migration migration) throws InterruptedException {
        return start(sim, name, Map.of(), migration);
    }

    /**
     * Starts a server with {@linkplain #start(Sim, String, Map) settings}, whose database was prepared by a
     * {@linkplain #start(Sim, String, Migration) migration}. The migration runs with these settings, once for each distinct map.
     *
     * @throws PostgresException if there is no supported server on this machine, a simulation cannot honor a setting, or the migration fails
     */
    public static Postgres start(Sim sim, String name, Map<String, String> settings, Migration migration)
            throws InterruptedException {
        requireNonNull(migration, "migration is [null]: expected code that prepares the database");
        Settings checked = checked(sim, Cluster.DEFAULT, settings);
        return launch(sim, name, checked, () -> Templates.of(migration, checked));
    }

    /** Starts a server with an empty database, as the official Docker image would create it. */
    static Postgres start(Sim sim, String name, Cluster cluster, Map<String, String> settings)
            throws InterruptedException {
        return launch(sim, name, checked(sim, cluster, settings), null);
    }

    /** Starts a server on which a container's init scripts have run. */
    static Postgres start(Sim sim, String name, Cluster cluster, Map<String, String> settings, InitScripts scripts)
            throws InterruptedException {
        Settings checked = checked(sim, cluster, settings);
        return launch(sim, name, checked, scripts.files().isEmpty() ? null : () -> Templates.of(scripts, checked));
    }

    private static Postgres launch(Sim sim, String name, Settings settings, @Nullable Callable<Path> prepared)
            throws InterruptedException {
        var real = ServerNode.realCalls(sim);
        Template empty = real.get(() -> Initdb.template(settings.cluster()));
        Path files = prepared == null ? empty.directory() : real.get(prepared);
        var server = new ServerNode(sim, name, files, settings);
        server.start();
        return new Postgres(server, settings.cluster(), empty.notices());
    }

    private static Settings checked(Sim sim, Cluster cluster, Map<String, String> settings) {
        requireNonNull(settings, "settings is [null]: expected a map from names to values, which may be empty");
        var copy = new LinkedHashMap<>(settings); // the test's map may run simulated code
        var real = ServerNode.realCalls(sim);
        Settings checked = real.get(() -> Settings.of(cluster, copy));
        // A container's default locale only causes a notice, but a setting must be honored.
        if (!checked.cluster().equals(cluster)) {
            real.get(() -> Initdb.exactTemplate(checked.cluster()));
        }
        return checked;
    }

    /** Returns how the server differs from the requested cluster, one sentence each, without a final period. */
    List<String> notices() {
        return notices;
    }

    /** Returns the major version of the server, such as 17. */
    int majorVersion() {
        return server.real.get(() -> Workspace.get().majorVersion());
    }

    /** Returns the server's node, for faults. Its name is the server's host name. */
    public Node node() {
        return node;
    }

    /** Returns the TCP port on the simulated network. */
    public int port() {
        return ServerNode.PORT;
    }

    /**
     * Makes each query, {@code INSERT}, {@code UPDATE}, {@code DELETE} and {@code MERGE} take {@code delay} longer, until the fault is closed.
     * A slow statement keeps its locks, and a timeout or a cancel request can end it. To let the seed choose the statements, enable
     * {@link dev.detsim.FaultKind#SLOW_STATEMENT} instead.
     *
     * @throws IllegalArgumentException if the delay is negative
     */
    public Fault slowStatements(Duration delay) {
        return server.slowStatements.inject(delay);
    }

    /** Returns the name of the database. */
    public String database() {
        return cluster.database();
    }

    /** Returns the name of the superuser. */
    public String user() {
        return cluster.user();
    }

    /** Returns the password of the superuser. */
    public String password() {
        return cluster.password();
    }

    /** Returns the JDBC URL of the database, without credentials. */
    public String jdbcUrl() {
        return "jdbc:postgresql://" + node.name() + ":" + port() + "/" + URLEncoder.encode(database(), UTF_8);
    }

    /** Opens a connection from the caller's node as the superuser. The JDBC driver must be on the class path. */
    public Connection connect() throws SQLException {
        return DriverManager.getConnection(jdbcUrl(), user(), password());
    }

    @Override
    public String toString() {
        return jdbcUrl();
    }
}

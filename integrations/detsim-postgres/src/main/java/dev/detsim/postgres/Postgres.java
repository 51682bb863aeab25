package dev.detsim.postgres;

import static java.util.Objects.requireNonNull;

import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.postgres.server.Workspace;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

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
    private final Node node;

    /** Code that fills a new database, for example by running Flyway. */
    @FunctionalInterface
    public interface Migration {
        /** Runs against a server in a simulation of its own. */
        void run(Postgres db) throws Exception;
    }

    Postgres(Node node) {
        this.node = node;
    }

    /**
     * Starts a server with an empty database on a new node, and returns when it accepts connections.
     *
     * @throws PostgresException if there is no supported server on this machine
     */
    public static Postgres start(Sim sim, String name) throws InterruptedException {
        return start(sim, name, new RealCalls(checked(sim)).get(() -> Workspace.get().emptyTemplate()));
    }

    /**
     * Starts a server whose database was prepared by {@code migration}. The migration runs once in each JVM, and every run starts with a
     * copy of its result. It must therefore do the same each time: pass a static method, or a lambda that captures no variable.
     *
     * @throws PostgresException if there is no supported server on this machine, or the migration fails
     */
    public static Postgres start(Sim sim, String name, Migration migration) throws InterruptedException {
        requireNonNull(migration, "migration is [null]: expected code that prepares the database");
        return start(sim, name, new RealCalls(checked(sim)).get(() -> Templates.of(migration)));
    }

    private static Postgres start(Sim sim, String name, Path template) throws InterruptedException {
        return new Postgres(new ServerNode(sim, template).start(name));
    }

    private static Sim checked(Sim sim) {
        return requireNonNull(sim, "sim is [null]: expected the Sim parameter of a @Simulation test");
    }

    /** Returns the server's node, for faults. Its name is the server's host name. */
    public Node node() {
        return node;
    }

    /** Returns the TCP port on the simulated network. */
    public int port() {
        return ServerNode.PORT;
    }

    /** Returns the name of the database. */
    public String database() {
        return Workspace.DATABASE;
    }

    /** Returns the name of the superuser. */
    public String user() {
        return Workspace.USER;
    }

    /** Returns the password of the superuser. */
    public String password() {
        return Workspace.PASSWORD;
    }

    /** Returns the JDBC URL of the database, without credentials. */
    public String jdbcUrl() {
        return "jdbc:postgresql://" + node.name() + ":" + port() + "/" + database();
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

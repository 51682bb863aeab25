package dev.detsim.servers;

import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.servers.process.Product;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

/**
 * The installed MySQL or {@linkplain MariaDb MariaDB} as a node of a simulation. {@link NativeServer} describes how it runs.
 *
 * <pre>{@code
 * MySql db = MySql.start(sim, "db");
 * sim.node("app").main(App.class, db.jdbcUrl(), db.user(), db.password()).start();
 * }</pre>
 */
public final class MySql {
    private final Node node;
    private final MySqlSetup setup;

    private MySql(Node node, MySqlSetup setup) {
        this.node = node;
        this.setup = setup;
    }

    /**
     * Starts MySQL with an empty database on a new node, and returns when it accepts connections.
     *
     * @param settings lines of the section {@code [mysqld]} of {@code my.cnf}, such as {@code max_connections=20}
     * @throws NativeServerException if MySQL is not installed, or rejects a setting
     */
    public static MySql start(Sim sim, String name, String... settings) throws InterruptedException {
        return start(sim, name, MySqlSetup.ofTest(Outside.find(sim, Product.MYSQL), settings));
    }

    static MySql start(Sim sim, String name, MySqlSetup setup) throws InterruptedException {
        return start(sim, name, setup, Outside.get(sim, setup::describe));
    }

    static MySql start(Sim sim, String name, MySqlSetup setup, NativeServer server) throws InterruptedException {
        return new MySql(server.start(sim, name, MySqlSetup.PORT), setup);
    }

    /** Returns the server's node, for faults. Its name is the server's host name. */
    public Node node() {
        return node;
    }

    /** Returns the TCP port on the simulated network. */
    public int port() {
        return MySqlSetup.PORT;
    }

    /** Returns the name of the database. */
    public String database() {
        return setup.accounts().database();
    }

    /** Returns the name of a user with all privileges. */
    public String user() {
        return "root";
    }

    /** Returns the password of that user. */
    public String password() {
        return setup.accounts().rootPassword();
    }

    /** Returns the URL for the product's own JDBC driver, without credentials. It turns TLS off, so that reports can show statements. */
    public String jdbcUrl() {
        return jdbcUrl(setup.server().product());
    }

    String jdbcUrl(Product driver) {
        return "jdbc:" + (driver == Product.MYSQL ? "mysql" : "mariadb") + "://" + node.name() + ":" + port() + "/"
                + database()
                + "?sslMode=DISABLED&allowPublicKeyRetrieval=true";
    }

    /** Opens a connection from the caller's node. The JDBC driver must be on the class path. */
    public Connection connect() throws SQLException {
        return DriverManager.getConnection(jdbcUrl(), user(), password());
    }

    @Override
    public String toString() {
        return jdbcUrl();
    }
}

package dev.detsim.servers;

import dev.detsim.Sim;
import dev.detsim.servers.process.Product;

/** Starts the installed MariaDB as a node of a simulation. It is used like {@link MySql}. */
public final class MariaDb {
    private MariaDb() {
    }

    /**
     * Starts MariaDB with an empty database on a new node, and returns when it accepts connections.
     *
     * @param settings lines of the section {@code [mysqld]} of {@code my.cnf}, such as {@code max_connections=20}
     * @throws NativeServerException if MariaDB is not installed, or rejects a setting
     */
    public static MySql start(Sim sim, String name, String... settings) throws InterruptedException {
        return MySql.start(sim, name, MySqlSetup.ofTest(Outside.find(sim, Product.MARIADB), settings));
    }
}

package dev.detsim.servers;

import dev.detsim.servers.process.Installations;
import dev.detsim.servers.process.Product;
import dev.detsim.servers.process.Tracer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The commands and files that create and run a MySQL or MariaDB server.
 *
 * @param settings lines of {@code my.cnf}
 * @param zone     the value of the variable {@code TZ}
 */
record MySqlSetup(Product.Installed server, Accounts accounts, List<String> settings, String zone) {
    static final int PORT = 3306;
    private static final String OPTION_FILE = "--defaults-file=" + Tracer.HOME + "/my.cnf";
    /** Small files and buffers make a start cheap. A test can override these. The prefix "loose" is for versions that lack an option. */
    private static final String DEFAULTS = """
            [mysqld]
            skip-name-resolve
            innodb-buffer-pool-size=16M
            innodb-log-buffer-size=2M
            innodb-doublewrite=OFF
            innodb-buffer-pool-load-at-startup=OFF
            key-buffer-size=1M
            performance-schema=OFF
            character-set-server=utf8mb4
            """;
    private static final String OF_MYSQL =
            "loose-innodb-redo-log-capacity=8M\nloose-mysqlx=OFF\nsecure-file-priv=NULL\n";
    private static final String OF_MARIADB = "innodb-log-file-size=4M\naria-pagecache-buffer-size=4M\n";
    /** These follow the test's settings, which may have the paths of a container. */
    private static final String FIXED = """

            [mysqld]
            datadir=HOME/data
            tmpdir=HOME
            socket=HOME/socket
            pid-file=HOME/pid
            innodb-use-native-aio=OFF
            """.replace("HOME", Tracer.HOME);

    /** The database, root's password, and a user who may use only that database. An empty name stands for none. */
    record Accounts(String database, String rootPassword, String user, String password) {
        String script() {
            String name = "`" + database.replace("`", "``") + "`";
            var lines = new ArrayList<>(List.of("FLUSH PRIVILEGES", "SET sql_mode = ''", "SET sql_log_bin = 0",
                    "CREATE USER root IDENTIFIED BY " + quoted(rootPassword),
                    "GRANT ALL ON *.* TO root WITH GRANT OPTION",
                    "ALTER USER root@localhost IDENTIFIED BY " + quoted(rootPassword)));
            if (!database.isEmpty()) {
                lines.add("CREATE DATABASE IF NOT EXISTS " + name);
            }
            if (!user.isEmpty()) {
                lines.add("CREATE USER " + quoted(user) + " IDENTIFIED BY " + quoted(password));
            }
            if (!user.isEmpty() && !database.isEmpty()) {
                lines.add("GRANT ALL ON " + name.replace("_", "\\_") + ".* TO " + quoted(user));
            }
            return String.join(";\n", lines) + ";\n";
        }

        private static String quoted(String text) {
            return "'" + text.replace("\\", "\\\\").replace("'", "''").replace("\n", "\\n") + "'";
        }
    }

    static MySqlSetup ofTest(Product.Installed server, String... settings) {
        return new MySqlSetup(server, new Accounts("test", "test", "", ""), List.of(settings), "UTC");
    }

    private Path base() throws IOException {
        return server.program().toRealPath().resolve("../..").normalize();
    }

    /** Returns a program of the server's own installation. Call it outside the simulation. */
    Path tool(String name) throws IOException {
        return new Installations(List.of(base()), List.of()).find(name);
    }

    /** Call it outside the simulation. */
    NativeServer describe() throws IOException {
        boolean isMySql = server.product() == Product.MYSQL;
        String program = server.program().toString();
        NativeServer common = NativeServer.command(program, OPTION_FILE).variable("TZ", zone)
                .file("accounts.sql", accounts.script())
                .file("my.cnf", DEFAULTS + (isMySql ? OF_MYSQL : OF_MARIADB) + String.join("\n", settings) + FIXED);
        if (isMySql) { // auto.cnf has the server's UUID, which a replica must not share with its source.
            return common
                    .setUp(program, OPTION_FILE, "--initialize-insecure",
                            "--init-file=" + Tracer.HOME + "/accounts.sql")
                    .setUp("rm", "data/auto.cnf");
        }
        String installer = tool("mariadb-install-db").toString();
        return common
                .setUp(installer, OPTION_FILE, "--basedir=" + base(), "--skip-name-resolve", "--skip-test-db",
                        "--force")
                .setUp("sh", "-c", "exec \"$0\" " + OPTION_FILE + " --bootstrap <accounts.sql", program);
    }
}

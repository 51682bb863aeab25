package dev.detsim.servers;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.detsim.Sim;
import dev.detsim.servers.common.ServerException;
import dev.detsim.servers.process.Product;
import dev.detsim.testcontainers.bridge.Recipe;
import dev.detsim.testcontainers.bridge.ServerUnavailable;
import dev.detsim.testcontainers.bridge.UnsupportedFeature;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The images of MySQL and MariaDB: their environment variables, command line, option files and init scripts. */
final class MySqlImage extends ProductImage {
    private static final String SCRIPT = "/docker-entrypoint-initdb\\.d/[^/]+\\.sql";
    private static final String OPTION_FILE = "/etc/mysql/(mariadb\\.)?conf\\.d/[^/]+\\.cnf|/etc/(mysql/)?my\\.cnf";
    private static final String HONORED =
            "(MYSQL|MARIADB)_(DATABASE|USER|PASSWORD|ROOT_PASSWORD|ALLOW_EMPTY_(ROOT_)?PASSWORD"
                    + "|INITDB_SKIP_TZINFO)=.*|\\w+_ROOT_HOST=%";

    @Override
    Product product(Recipe recipe) {
        return recipe.repository().endsWith("mariadb") ? Product.MARIADB : Product.MYSQL;
    }

    @Override
    Started launch(Sim sim, String name, Recipe recipe, Product.Installed server)
            throws InterruptedException, SQLException {
        MySql db = MySql.start(sim, name, new MySqlSetup(server, accounts(recipe.environment()),
                settings(recipe, server), recipe.environment().getOrDefault("TZ", "UTC")));
        for (var file : recipe.files().entrySet()) {
            if (file.getKey().matches(SCRIPT)) {
                runScript(db, file.getKey(), new String(file.getValue(), UTF_8));
            }
        }
        return new Started(db.node(), Map.of(db.port(), db.port()), List.of());
    }

    private static MySqlSetup.Accounts accounts(Map<String, String> variables) {
        variables.forEach((name, value) -> {
            if (name.matches("(MYSQL|MARIADB)_.*") && !(name + "=" + value).matches(HONORED)) {
                throw new UnsupportedFeature("environment variable", name);
            }
        });
        UnaryOperator<String> value =
                name -> variables.getOrDefault("MARIADB_" + name, variables.getOrDefault("MYSQL_" + name, ""));
        if (Stream.of("ROOT_PASSWORD", "ALLOW_EMPTY_PASSWORD", "ALLOW_EMPTY_ROOT_PASSWORD").map(value)
                .allMatch(String::isEmpty)) {
            throw new IllegalStateException("the image needs MYSQL_ROOT_PASSWORD or MYSQL_ALLOW_EMPTY_PASSWORD");
        }
        boolean hasUser = !value.apply("PASSWORD").isEmpty() && !value.apply("USER").equals("root");
        return new MySqlSetup.Accounts(value.apply("DATABASE"), value.apply("ROOT_PASSWORD"),
                hasUser ? value.apply("USER") : "", value.apply("PASSWORD"));
    }

    private static List<String> settings(Recipe recipe, Product.Installed server) {
        var lines = new ArrayList<>(
                server.product() == Product.MYSQL ? List.of("performance-schema=ON") : List.<String>of());
        recipe.files().forEach((path, content) -> {
            if (path.matches(OPTION_FILE)) {
                new String(content, UTF_8).lines().forEach(lines::add);
            } else if (!path.matches(SCRIPT)) {
                throw new UnsupportedFeature("file", path);
            }
        });
        lines.add("[mysqld]");
        for (String argument : arguments(recipe, "mysqld|mariadbd")) {
            if (!argument.matches("--[^#\"\\\\]+")) {
                throw new UnsupportedFeature("command", String.join(" ", recipe.command()));
            }
            lines.add(argument.substring(2));
        }
        lines.removeIf(
                line -> line.matches("\\s*(#|(user|datadir|socket|pid.file|tmpdir)\\s*=|port\\s*=\\s*3306\\b).*"));
        lines.stream()
                .filter(line -> line.matches(
                        "\\s*(!include|port\\s*=|[\\w-]+\\s*=\\s*['\"]?/|default.time.zone\\s*=\\s*['\"]?\\w).*"))
                .findFirst().ifPresent(line -> {
                    throw new UnsupportedFeature("setting", line);
                });
        // Testcontainers' own option file has this setting, which MySQL 9 no longer knows. Clients cannot notice it.
        lines.replaceAll(line -> line.replaceFirst("^\\s*(innodb.log.file.size)", "loose-$1"));
        return lines;
    }

    /** As in the image, the server does not outlive a script that fails. */
    private static void runScript(MySql db, String path, String text) throws SQLException {
        try (var connection = DriverManager.getConnection(scriptUrl(db), db.user(), db.password());
                var statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            for (String sql : MySqlScript.split(text)) {
                statement.execute(sql);
            }
        } catch (SQLException e) {
            db.node().kill();
            throw new SQLException("init script [" + path + "] failed: " + e.getMessage(), e.getSQLState(), e);
        }
    }

    /** The image runs its scripts with its own client, so a project need not have the JDBC driver that runs them here. */
    private static String scriptUrl(MySql db) {
        for (String url : List.of(db.jdbcUrl(), db.jdbcUrl(Product.MARIADB), db.jdbcUrl(Product.MYSQL))) {
            try {
                DriverManager.getDriver(url);
                return url + "&allowMultiQueries=true";
            } catch (SQLException missing) {
                // The other product's driver works too.
            }
        }
        throw new ServerUnavailable(
                new ServerException("init scripts need the JDBC driver of MySQL or MariaDB on the class path"));
    }
}

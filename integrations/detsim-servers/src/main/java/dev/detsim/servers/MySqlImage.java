package dev.detsim.servers;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.detsim.Sim;
import dev.detsim.servers.process.Product;
import dev.detsim.testcontainers.bridge.Recipe;
import dev.detsim.testcontainers.bridge.UnsupportedFeature;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The images of MySQL and MariaDB: their environment variables, command line, option files and init scripts. */
final class MySqlImage extends ProductImage {
    private static final String SCRIPT = "/docker-entrypoint-initdb\\.d/[^/]+\\.sql";
    private static final String OPTION_FILE = "/etc/mysql/(mariadb\\.)?conf\\.d/[^/]+\\.cnf|/etc/(mysql/)?my\\.cnf";
    private static final String HONORED =
            "(MYSQL|MARIADB)_(DATABASE|USER|PASSWORD|ROOT_PASSWORD|ALLOW_EMPTY_(ROOT_)?PASSWORD"
                    + "|INITDB_SKIP_TZINFO)=.*|\\w+_ROOT_HOST=%";

    private static final Pattern FAILED_SCRIPT = Pattern.compile("(?s)init script \\[.*");

    private final boolean usesClient;

    MySqlImage() {
        this(true);
    }

    /** Tests pass false, for a machine without the client. */
    MySqlImage(boolean usesClient) {
        this.usesClient = usesClient;
    }

    @Override
    Product product(Recipe recipe) {
        return recipe.repository().endsWith("mariadb") ? Product.MARIADB : Product.MYSQL;
    }

    @Override
    Started launch(Sim sim, String name, Recipe recipe, Product.Installed server)
            throws InterruptedException, SQLException {
        var setup = new MySqlSetup(server, accounts(recipe.environment()), settings(recipe, server),
                recipe.environment().getOrDefault("TZ", "UTC"));
        var scripts = new TreeMap<>(recipe.files());
        scripts.keySet().removeIf(path -> !path.matches(SCRIPT) || path.contains("/."));
        NativeServer plain = Outside.get(sim, setup::describe);
        Optional<MySqlEntryPoint> entry = Outside.get(sim, () -> MySqlEntryPoint.of(setup)).filter(any -> usesClient);
        boolean wantsZones = Stream.of("MYSQL", "MARIADB")
                .allMatch(prefix -> recipe.environment().getOrDefault(prefix + "_INITDB_SKIP_TZINFO", "").isEmpty());
        Optional<NativeServer> zoned =
                entry.filter(any -> wantsZones).flatMap(own -> Outside.get(sim, () -> own.withZones(plain)));
        var notices = new ArrayList<String>();
        if (wantsZones && zoned.isEmpty()) {
            notices.add("has no named time zones, so CONVERT_TZ returns NULL for them. They need "
                    + MySqlEntryPoint.zoneTools(setup));
        }
        MySql db = start(sim, name, setup, entry.isEmpty() ? plain
                : Outside.get(sim, () -> entry.get().withScripts(zoned.orElse(plain), scripts)));
        if (entry.isEmpty() && !scripts.isEmpty()) {
            MySqlScript.run(db, scripts);
            notices.add(
                    "runs its init scripts with JDBC, and does not restart after them. Install the server's client");
        }
        return new Started(db.node(), Map.of(db.port(), db.port()), notices);
    }

    /** A script that fails is the test's own error, whatever the server's version. */
    private static MySql start(Sim sim, String name, MySqlSetup setup, NativeServer server)
            throws InterruptedException, SQLException {
        try {
            return MySql.start(sim, name, setup, server);
        } catch (NativeServerException e) {
            Matcher failed = FAILED_SCRIPT.matcher(String.valueOf(e.getMessage()));
            if (failed.find()) {
                throw new SQLException(failed.group(), e);
            }
            throw e;
        }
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
}

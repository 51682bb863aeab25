package dev.detsim.servers;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.detsim.servers.common.ServerException;
import dev.detsim.servers.process.Product;
import dev.detsim.testcontainers.bridge.ServerUnavailable;
import dev.detsim.testcontainers.bridge.UnsupportedFeature;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs init scripts with JDBC, on a machine that lacks the {@code mysql} client. It splits them into statements as that client does. */
final class MySqlScript {
    private static final String COMMENT = "(?:--(?=\\s|$)|#)[^\\n]*|/\\*(?![!+]|M!).*?\\*/";
    private static final String QUOTED = "'(?:[^'\\\\]++|\\\\.)*+'|\"(?:[^\"\\\\]++|\\\\.)*+\"|`[^`]*`";

    private MySqlScript() {
    }

    static void run(MySql db, SortedMap<String, byte[]> scripts) throws SQLException {
        for (var script : scripts.entrySet()) {
            String text = new String(script.getValue(), UTF_8);
            if (!Arrays.equals(text.getBytes(UTF_8), script.getValue())) {
                throw new ServerUnavailable(new ServerException(
                        "the init script [" + script.getKey() + "] is not UTF-8, so it needs the server's client"));
            }
            runScript(db, script.getKey(), text);
        }
    }

    /** As in the image, the server does not outlive a script that fails. */
    private static void runScript(MySql db, String path, String text) throws SQLException {
        try (var connection = DriverManager.getConnection(scriptUrl(db), db.user(), db.password());
                var statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            for (String sql : split(text)) {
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

    static List<String> split(String text) {
        Matcher command =
                Pattern.compile("(?im)delimiter[ \\t]+(\\S+).*|(use[ \\t]+[\\w`$-]+)[ \\t]*$|(?:source\\s|\\\\).*")
                        .matcher(text);
        Matcher token = Pattern.compile("(?s)(" + COMMENT + "|[\\s\\uFEFF])|" + QUOTED + "|.").matcher(text);
        var statements = new ArrayList<String>();
        var current = new StringBuilder();
        String delimiter = ";";
        int at = 0;
        while (at < text.length()) {
            if (current.isEmpty() && command.region(at, text.length()).lookingAt()) {
                if (command.group(1) != null) {
                    delimiter = command.group(1);
                } else if (command.group(2) != null) {
                    statements.add(command.group(2));
                } else {
                    throw new UnsupportedFeature("client command", command.group());
                }
                at = command.end();
            } else if (text.startsWith(delimiter, at)) {
                statements.add(current.toString());
                current.setLength(0);
                at += delimiter.length();
            } else if (token.region(at, text.length()).lookingAt()) {
                current.append(token.group(1) != null && current.isEmpty() ? "" : token.group());
                at = token.end();
            }
        }
        statements.add(current.toString());
        return statements.stream().map(String::strip).filter(statement -> !statement.isEmpty()).toList();
    }
}

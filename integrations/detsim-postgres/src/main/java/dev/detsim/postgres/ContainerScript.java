package dev.detsim.postgres;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.detsim.servers.common.ServerException;
import dev.detsim.testcontainers.bridge.ServerUnavailable;
import dev.detsim.testcontainers.bridge.UnsupportedFeature;
import java.io.IOException;
import java.io.StringReader;
import java.net.URLEncoder;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.postgresql.PGConnection;

/** Runs an init script with JDBC, one statement at a time, if the installation has no {@code psql}. */
final class ContainerScript {
    private static final Pattern CONNECT = Pattern.compile("\\\\c(?:onnect)?\\s+\"?([^\\s\";=]+)\"?\\s*;?");
    /** The commands that change only the output, or what happens after an error. An error always ends the script. */
    private static final String IGNORED = "\\\\(echo|restrict|unrestrict|set\\s+(ON_ERROR_STOP|QUIET|ECHO))\\b.*";

    private ContainerScript() {
    }

    /** Throws if only {@code psql} could run a script, whose bytes are given as ISO 8859-1. */
    static void check(String path, String script) {
        if (!new String(decoded(script).getBytes(UTF_8), ISO_8859_1).equals(script)) {
            throw new ServerUnavailable(new ServerException(
                    "the init script [" + path + "] is not UTF-8, so it needs an installation with psql"));
        }
        for (var command : ContainerScriptParser.parse(script)) {
            String text = command.text();
            if (text.startsWith("\\") && !CONNECT.matcher(text).matches() && !text.matches(IGNORED)) {
                throw new UnsupportedFeature("psql command", text);
            }
        }
    }

    private static String decoded(String script) {
        return new String(script.getBytes(ISO_8859_1), UTF_8);
    }

    /** Returns the beginning of the message for a script that has failed. */
    static String failure(Postgres db, String path) {
        return "init script [" + path + "] failed on PostgreSQL " + db.majorVersion() + ": ";
    }

    static void run(Postgres db, String path, String script) throws SQLException, IOException {
        Connection connection = db.connect();
        try {
            for (ContainerScriptParser.Command command : ContainerScriptParser.parse(decoded(script))) {
                Matcher connect = CONNECT.matcher(command.text());
                if (connect.matches()) {
                    connection.close();
                    connection = DriverManager.getConnection("jdbc:postgresql://%s:%s/%s".formatted(db.node().name(),
                            db.port(), URLEncoder.encode(connect.group(1), UTF_8)), db.user(), db.password());
                } else if (!command.text().matches(IGNORED)) {
                    execute(connection, command);
                }
            }
        } catch (SQLException e) {
            throw new SQLException(
                    failure(db, path) + e.getMessage(),
                    e.getSQLState(), e);
        } finally {
            connection.close();
        }
    }

    private static void execute(Connection connection, ContainerScriptParser.Command command)
            throws SQLException, IOException {
        if (command.rows().isPresent()) {
            connection.unwrap(PGConnection.class).getCopyAPI().copyIn(command.text(),
                    new StringReader(command.rows().get()));
            return;
        }
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            statement.execute(command.text());
        }
    }
}

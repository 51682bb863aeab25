package dev.detsim.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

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

/** Runs an init script as {@code psql} does, one statement at a time. Unlike {@code psql}, JDBC is part of the simulation. */
final class ContainerScript {
    private static final Pattern CONNECT = Pattern.compile("\\\\c(?:onnect)?\\s+\"?([^\\s\";=]+)\"?\\s*;?");
    /** The commands that change only the output, or what happens after an error. An error always ends the script. */
    private static final String IGNORED = "\\\\(echo|restrict|unrestrict|set\\s+(ON_ERROR_STOP|QUIET|ECHO))\\b.*";

    private ContainerScript() {
    }

    static void run(Postgres db, String path, String text) throws SQLException, IOException {
        Connection connection = db.connect();
        try {
            for (ContainerScriptParser.Command command : ContainerScriptParser.parse(text)) {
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
                    "init script [" + path + "] failed on PostgreSQL " + db.majorVersion() + ": " + e.getMessage(),
                    e.getSQLState(), e);
        } finally {
            connection.close();
        }
    }

    private static void execute(Connection connection, ContainerScriptParser.Command command)
            throws SQLException, IOException {
        if (command.text().startsWith("\\")) {
            throw new UnsupportedFeature("psql command", command.text());
        }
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

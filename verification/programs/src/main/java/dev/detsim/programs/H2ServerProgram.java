package dev.detsim.programs;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.h2.tools.Server;

/** H2 as a server with a table on its disk, asked over JDBC. */
public final class H2ServerProgram implements Service {
    private static final String PORT = "9092";
    private static final AtomicReference<String> ADDRESS = new AtomicReference<>();

    /** H2 reads its bind address once per JVM, so all runs on a plain JVM use the address of the first. */
    private static String address(String host) {
        return ADDRESS.updateAndGet(first -> first == null ? host : first);
    }

    @Override
    public int servers() {
        return 1;
    }

    @Override
    public AutoCloseable serve(Machine machine) throws SQLException {
        System.setProperty("h2.bindAddress", address(machine.host()));
        Server server = Server.createTcpServer("-tcpPort", PORT, "-tcpAllowOthers", "-ifNotExists", "-baseDir",
                machine.disk().toString()).start();
        return server::stop;
    }

    @Override
    public Client connect(List<String> hosts) {
        return new Caller("jdbc:h2:tcp://" + address(hosts.getFirst()) + ":" + PORT + "/./squares");
    }

    private record Caller(String url) implements Client {
        @Override
        public String ask(long question) throws SQLException {
            try (Connection connection = DriverManager.getConnection(url, "sa", "");
                    Statement statement = connection.createStatement()) {
                statement.execute("create table if not exists square(number bigint primary key, square bigint)");
                write(connection, question);
                try (ResultSet rows = statement.executeQuery("select count(*), max(square) from square")) {
                    rows.next();
                    return rows.getLong(2) + " of " + rows.getInt(1);
                }
            }
        }

        private static void write(Connection connection, long number) throws SQLException {
            try (PreparedStatement merge = connection.prepareStatement("merge into square values (?, ?)")) {
                merge.setLong(1, number);
                merge.setLong(2, number * number);
                merge.executeUpdate();
            }
        }

        @Override
        public void close() {
            // Each question has a connection of its own.
        }
    }
}

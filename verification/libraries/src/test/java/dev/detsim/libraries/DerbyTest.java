package dev.detsim.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Node;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An embedded database, which extends {@code RandomAccessFile}, finds after a restart what it has written. */
class DerbyTest {
    private static final int RUNS = 3;

    @Tag("slow")
    @Test
    void aDatabaseOutlivesItsProcess(@TempDir Path directory) throws Exception {
        List<String> plain = new ArrayList<>();
        for (int run = 0; run < RUNS; run++) {
            plain.add(use(directory.resolve("db"), run));
        }
        assertThat(plain).containsExactly("2 rows, XJ015", "4 rows, XJ015", "6 rows, XJ015");
        List<String> simulated = new ArrayList<>();
        assertThat(Worlds.run(RunOptions.of(1), sim -> {
            Path database = Path.of(System.getProperty("user.home"), "db");
            Node node = sim.node("database").main(() -> simulated.add(use(database, simulated.size()))).start();
            for (int run = 1; run < RUNS; run++) {
                Thread.sleep(Duration.ofMinutes(1));
                node.restart();
            }
            Thread.sleep(Duration.ofMinutes(1));
        }).failure()).isEmpty();
        assertThat(simulated).isEqualTo(plain);
    }

    /** One run of the process: what it finds, and how the engine says that it has stopped. */
    private static String use(Path database, int run) throws SQLException {
        System.setProperty("derby.stream.error.file", database.resolveSibling("derby.log").toString());
        String found;
        try (Connection connection = DriverManager.getConnection("jdbc:derby:" + database + ";create=true");
                Statement statement = connection.createStatement()) {
            if (run == 0) {
                statement.execute("create table runs (run int, name varchar(9))");
            }
            statement.execute("insert into runs values (" + run + ", 'one'), (" + run + ", 'two')");
            try (ResultSet count = statement.executeQuery("select count(*) from runs")) {
                count.next();
                found = count.getInt(1) + " rows, ";
            }
        }
        try {
            DriverManager.getConnection("jdbc:derby:;shutdown=true;deregister=false").close();
            return found + "still runs";
        } catch (SQLException e) {
            return found + e.getSQLState();
        }
    }
}

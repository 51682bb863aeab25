package dev.detsim.tests.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Simulator;
import dev.detsim.core.effect.SideEffect;
import dev.detsim.net.protocol.EffectProtocols;
import dev.detsim.net.protocol.Protocol.Side;
import dev.detsim.servers.MariaDb;
import dev.detsim.servers.MySql;
import java.io.IOException;
import java.io.StringReader;
import java.net.ServerSocket;
import java.net.Socket;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the decoded side effects with the rows that a real MariaDB has committed. */
@Machine.Traces
@Tag("slow")
class MariaDbEffectsTest {
    private static final String FILLER = "1".repeat(100) + " ";

    private final List<SideEffect> effects = new ArrayList<>();
    private final EffectProtocols protocols = new EffectProtocols(() -> effects::add);

    @ParameterizedTest
    @CsvSource({"mariadb, false", "mariadb, true", "mysql, true"})
    void theDecoderReportsWhatTheServerCommits(String driver, boolean preparesOnServer) throws IOException {
        Machine.require("mariadbd");
        var committed = new StringBuilder();
        Simulator.seed(0).run(sim -> {
            MySql db = MariaDb.start(sim, "db");
            Sql.run(db.connect(), "create table t (id int auto_increment primary key, note text)");
            String url = db.jdbcUrl().replace("mariadb", driver) + "&allowMultiQueries=true&useServerPrepStmts="
                    + preparesOnServer;
            Connection connection = connectThroughProxy(db, url);
            writeInTransactions(connection);
            writeLongValues(connection);
            committed.append(
                    Sql.run(db.connect(), "select group_concat(regexp_substr(note, '[A-Z]+') order by id) from t"));
        });

        assertThat(committed).hasToString("PREPARED,ONEPHASE,IMPLICIT,BEFORE,SAVED,LONG,STREAMED,FIRST,SECOND");
        assertThat(effects).allMatch(effect -> effect.kind().equals("insert into t"));
        assertThat(effects.stream().mapToInt(SideEffect::count).sum()).isEqualTo(9);
        assertThat(effects.stream().flatMap(effect -> List.of(effect.words().split(" ")).stream())
                .filter(word -> word.matches("[A-Z]+"))).containsExactly(committed.toString().split(","));
    }

    private static void writeInTransactions(Connection connection) throws SQLException {
        for (String script : List.of("xa start 'a'; +UNDONE; xa end 'a'; xa prepare 'a'; xa rollback 'a'",
                "xa start 'b'; +UNPREPARED; xa end 'b'; xa rollback 'b'",
                "xa start 'c'; +PREPARED; xa end 'c'; xa prepare 'c'; xa commit 0x63",
                "xa start 'd'; +ONEPHASE; xa end 'd'; xa commit 'd' one phase",
                "begin; +IMPLICIT; begin; +DROPPED; /* note */ rollback")) {
            for (String sql : script.split("; ")) {
                connection.createStatement().execute(withInserts(sql));
            }
        }
        assertThatThrownBy(() -> runAll(connection, "+BEFORE; insert into absent values (1)"))
                .isInstanceOf(SQLException.class);
        runAll(connection, "begin; +SAVED; savepoint s; +LATER; rollback work to s; commit");
    }

    private static String withInserts(String script) {
        return script.replaceAll("\\+(\\w+)", "insert ignore t (note) values ('$1')");
    }

    private static void runAll(Connection connection, String script) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(withInserts(script));
            while (statement.getUpdateCount() >= 0) {
                statement.getMoreResults();
            }
        }
    }

    private static void writeLongValues(Connection connection) throws SQLException {
        try (var statement = connection.prepareStatement("insert into t (note) values (?)")) {
            statement.setString(1, FILLER + "LONG");
            statement.execute();
            statement.setCharacterStream(1, new StringReader(FILLER + "STREAMED"));
            statement.execute();
            for (String note : List.of("FIRST", "SECOND")) {
                statement.setString(1, FILLER + note);
                statement.addBatch();
            }
            statement.executeBatch();
        }
    }

    private Connection connectThroughProxy(MySql db, String url) throws IOException, SQLException {
        var listener = new ServerSocket(0);
        inBackground(() -> {
            Socket client = listener.accept();
            var server = new Socket(db.node().name(), db.port());
            var decoder = protocols.open("db");
            inBackground(() -> copy(client, server, decoder, Side.CLIENT));
            return copy(server, client, decoder, Side.SERVER);
        });
        return DriverManager.getConnection(url.replaceFirst("//[^/]+", "//localhost:" + listener.getLocalPort()),
                db.user(), db.password());
    }

    private static void inBackground(Callable<?> work) {
        Thread.ofPlatform().daemon().start(new FutureTask<>(work));
    }

    private static boolean copy(Socket from, Socket to, EffectProtocols.Connection decoder, Side sender)
            throws IOException {
        byte[] buffer = new byte[50];
        for (int length; (length = from.getInputStream().read(buffer)) >= 0;) {
            decoder.write(sender, buffer, 0, length);
            to.getOutputStream().write(buffer, 0, length);
        }
        return true;
    }
}

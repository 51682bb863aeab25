package dev.detsim.tests.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.detsim.Sim;
import dev.detsim.Simulator;
import dev.detsim.check.Isolation;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.servers.MariaDb;
import dev.detsim.servers.MySql;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Machine.Traces
@Tag("slow")
class MariaDbTest {
    @BeforeAll
    static void requireServer() throws IOException {
        Machine.require("mariadbd");
    }

    @ParameterizedTest
    @CsvSource({"mariadb, false", "mariadb, true", "mysql, false", "mysql, true"})
    void eventsShowStatements(String driver, boolean preparesOnServer) {
        assertThat(Machine.events(sim -> {
            MySql db = MariaDb.start(sim, "db");
            var connection = DriverManager.getConnection(
                    db.jdbcUrl().replace("mariadb", driver) + "&useServerPrepStmts=" + preparesOnServer, db.user(),
                    db.password());
            Sql.run(connection, "create table t (id int primary key, name text)");
            Sql.run(connection, "insert into t values (?, ?), (?, '?')", -1, "ink", 2);
            assertThatThrownBy(() -> Sql.run(connection, "insert into t values (?, null)", 2))
                    .isInstanceOf(SQLException.class);
            for (int limit : List.of(5, -5)) {
                Sql.run(connection, "select id, null from t where id < ?", limit);
            }
        })).endsWith("test#1: insert into t values (-1, 'ink'), (2, '?') -> INSERT 2",
                "test#1: insert into t values (2, null) -> ERROR 1062: Duplicate entry '2' for key 'PRIMARY'",
                "test#1: select id, null from t where id < 5 -> (-1, NULL) and 1 more",
                "test#1: select id, null from t where id < -5 -> no rows");
    }

    private static void incrementTwice(Sim sim, String lock) throws Exception {
        MySql db = MariaDb.start(sim, "db");
        Sql.run(db.connect(), "create table counter as select 0 as n");
        Callable<String> increment = () -> {
            Connection connection = db.connect();
            connection.setAutoCommit(false);
            connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
            Sql.run(connection, "update counter set n = ?",
                    Integer.parseInt(Sql.run(connection, "select n from counter" + lock)) + 1);
            return Sql.run(connection, "commit");
        };
        var other = new FutureTask<>(increment);
        new Thread(other).start();
        assertEquals(increment.call(), other.get());
        db.node().stop(Duration.ofMinutes(1));
        assertEquals(0, db.node().awaitExit(Duration.ofMinutes(1)).status());
        db.node().start().awaitPort(db.port(), Duration.ofMinutes(1));
        assertEquals("2", Sql.run(db.connect(), "select n from counter"));
    }

    @Test
    void aLostUpdateIsShownAndItsFixPasses() {
        long seed = LongStream.range(0, 30)
                .filter(each -> !Simulator.seed(each).result(sim -> incrementTwice(sim, "")).passed()).findFirst()
                .orElseThrow();
        assertThat(Worlds.run(RunOptions.of(seed).recorded(), sim -> incrementTwice(sim, "")).recording().events()
                .toString())
                .containsPattern(
                        "(?s)both committed a write.*(select n from counter -> 0).*\\1.*update counter set n = 1");
        Simulator.seed(seed).run(sim -> incrementTwice(sim, " for update"));
    }

    @Test
    void repeatableReadIsNotSerializable() {
        assertThat(LongStream.range(0, 30)
                .mapToObj(seed -> Simulator.seed(seed)
                        .result(sim -> Sql.appendToLists(sim, MariaDb.start(sim, "db"),
                                Connection.TRANSACTION_REPEATABLE_READ, Isolation.SERIALIZABLE)))
                .flatMap(run -> run.failure().stream()).findFirst()).get().asString()
                .containsPattern("G-single|G2-item");
    }
}

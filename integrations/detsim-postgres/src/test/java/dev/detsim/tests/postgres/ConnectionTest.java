package dev.detsim.tests.postgres;

import static dev.detsim.tests.postgres.Sql.inBackground;
import static dev.detsim.tests.postgres.Sql.run;
import static dev.detsim.tests.postgres.Sql.state;
import static dev.detsim.tests.postgres.Sql.transaction;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Delays;
import dev.detsim.Exit;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import dev.detsim.postgres.Postgres;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;

/** The expectations are those of "Connections and Authentication" and "Shutting Down the Server" in PostgreSQL's manual. */
class ConnectionTest {
    /** Returns the seconds for which a client that has lost power keeps its lock. */
    private static long secondsUntilReleased(Sim sim, Postgres db, String settings) throws Exception {
        Node owner = sim.node("owner" + sim.now().toMillis()).main(() -> Thread.sleep(Long.MAX_VALUE)).start();
        owner.call(() -> run(db.connect(), settings + "; select pg_advisory_lock(1)"));
        Thread.sleep(500);
        owner.powerOff();
        Duration begin = sim.now();
        run(db, "select pg_advisory_lock(1)");
        return sim.now().minus(begin).toSeconds() + 1;
    }

    @Simulation(seeds = 1, delays = Delays.NONE, races = "off")
    void keepAliveSettingsDetectAClientThatHasVanished(Sim sim) throws Exception {
        var db = Postgres.start(sim, "db",
                Map.of("tcp_keepalives_idle", "10", "tcp_keepalives_interval", "5", "tcp_keepalives_count", "2"));
        assertThat(secondsUntilReleased(sim, db, "select 1")).isEqualTo(10 + 2 * 5);
        assertThat(secondsUntilReleased(sim, db, "set tcp_keepalives_idle = 100")).isEqualTo(100 + 2 * 5);
    }

    @Simulation(seeds = 1, races = "off")
    void theServerSeesATcpConnection(Sim sim) throws Exception {
        var db = Postgres.start(sim, "db");
        Node app = sim.node("app").main(() -> Thread.sleep(Long.MAX_VALUE)).start();
        assertThat(app.call(() -> run(db, "select concat_ws(' ', host(inet_client_addr()), host(inet_server_addr()),"
                + " inet_server_port(), current_setting('tcp_keepalives_idle'))")))
                .isEqualTo(app.address().getHostAddress() + " " + db.node().address().getHostAddress() + " 5432 7200");
    }

    @Simulation(seeds = 1, races = "off")
    void aClientThatNeverLogsInIsDisconnected(Sim sim) throws Exception {
        var db = Postgres.start(sim, "db");
        try (var silent = new Socket(db.node().address(), db.port())) {
            assertThat(silent.getInputStream().read()).isEqualTo(-1);
        }
        assertThat(sim.now().toSeconds()).isEqualTo(60);
        assertThat(run(db, "select 1")).isEqualTo("1");
    }

    /** Crash recovery would empty the unlogged table, and lose the asynchronous commit. */
    @Simulation(seeds = 2, races = "off")
    void aStopIsAFastShutdown(Sim sim) throws Exception {
        var db = Postgres.start(sim, "db", Map.of("synchronous_commit", "off"));
        run(db, "create unlogged table scratch as select 1 n; create table t as select 2 n");
        try (var open = transaction(db);
                var waiter = db.connect();
                var _ = new Socket(db.node().address(), db.port())) {
            run(open, "update t set n = 3");
            var waiting = inBackground(() -> state(waiter, "select pg_sleep(100)"));
            Thread.sleep(1000);
            db.node().stop(Duration.ofMinutes(1));
            assertThat(waiting.get()).isEqualTo("57P01");
            sim.eventually("the end of the server", Duration.ofSeconds(5), () -> !db.node().isRunning());
        }
        assertThat(db.node().exit().map(Exit::status)).contains(143);
        db.node().start();
        Thread.sleep(5000);
        assertThat(run(db, "select scratch.n || ',' || t.n from scratch, t")).isEqualTo("1,2");
    }
}

package dev.detsim.tests.postgres;

import static dev.detsim.tests.postgres.Sql.inBackground;
import static dev.detsim.tests.postgres.Sql.run;
import static dev.detsim.tests.postgres.Sql.state;
import static dev.detsim.tests.postgres.Sql.transaction;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.detsim.Delays;
import dev.detsim.Sim;
import dev.detsim.Simulator;
import dev.detsim.junit.Simulation;
import dev.detsim.postgres.Postgres;
import java.io.StringReader;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.postgresql.PGConnection;

/** The expected error codes are those of the appendix "PostgreSQL Error Codes" of its manual. */
class BehaviorTest {
    private static Postgres start(Sim sim) throws InterruptedException {
        return Postgres.start(sim, "db",
                db -> run(db, "create table t (id int primary key, n int); insert into t values (1, 0), (2, 0)"));
    }

    @Simulation(seeds = 1, delays = Delays.NONE, races = "off")
    void timeoutsUseVirtualTime(Sim sim) throws Exception {
        var db = start(sim);
        try (var owner = transaction(db); var c = db.connect(); var statement = c.createStatement()) {
            run(owner, "update t set n = 1");
            Duration begin = sim.now();
            assertThat(state(c, "select pg_sleep(60)")).isEqualTo("ok");
            assertThat(state(c, "set local lock_timeout = '10s'; update t set n = 2")).isEqualTo("55P03");
            run(c, "set statement_timeout = '20s'");
            assertThat(state(c, "update t set n = 2")).isEqualTo("57014");
            run(c, "reset statement_timeout");
            statement.setQueryTimeout(30);
            assertThat(catchThrowableOfType(SQLException.class, () -> statement.execute("update t set n = 2"))
                    .getSQLState()).isEqualTo("57014");
            run(owner, "set idle_in_transaction_session_timeout = '40s'");
            assertThat(state(c, "update t set n = 2")).isEqualTo("ok");
            assertThat(sim.now().minus(begin)).isBetween(Duration.ofSeconds(160), Duration.ofSeconds(165));
        }
    }

    @Simulation(seeds = 2, races = "off")
    void aDeadlockHasOneVictim(Sim sim) throws Exception {
        var db = start(sim);
        try (var one = transaction(db); var other = transaction(db)) {
            run(one, "update t set n = 1 where id = 1");
            run(other, "update t set n = 2 where id = 2");
            var first = inBackground(() -> state(one, "update t set n = 1 where id = 2"));
            assertThat(List.of(state(other, "update t set n = 2 where id = 1"), first.get()))
                    .containsExactlyInAnyOrder("ok", "40P01");
        }
    }

    @Simulation(seeds = 1, races = "off")
    void locksAndIsolationLevelsAreThoseOfPostgres(Sim sim) throws Exception {
        var db = start(sim);
        try (var one = transaction(db); var other = transaction(db)) {
            for (Connection c : List.of(one, other)) {
                c.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
                assertThat(run(c, "select sum(n) from t")).isEqualTo("0");
            }
            String next = "select id from t order by id limit 1 for update skip locked";
            assertThat(List.of(run(one, next), run(other, next))).containsExactly("1", "2");
            String lock = "select pg_try_advisory_xact_lock(1)";
            assertThat(List.of(run(one, lock), run(other, lock))).containsExactly("t", "f");
            run(one, "update t set n = 1 where id = 1");
            run(other, "update t set n = 1 where id = 2");
            one.commit();
            assertThat(state(other, "commit")).isEqualTo("40001");
        }
    }

    @Simulation(seeds = 1, races = "off")
    void aNotificationWakesItsListener(Sim sim) throws Exception {
        var db = start(sim);
        try (var listener = db.connect()) {
            run(listener, "listen news");
            run(db, "notify news, 'hello'");
            assertThat(listener.unwrap(PGConnection.class).getNotifications(0)[0].getParameter()).isEqualTo("hello");
        }
    }

    @Simulation(seeds = 1, races = "off")
    void recoveryKeepsCommittedRowsOnly(Sim sim) throws Exception {
        var db = start(sim);
        run(db, "create unlogged table scratch as select 1");
        run(transaction(db), "insert into t values (4, 0)");
        run(db, "insert into t values (3, 0)");
        db.node().restart();
        Thread.sleep(10_000);

        assertThat(run(db, "select string_agg(id::text, ',' order by id) from t")).isEqualTo("1,2,3");
        assertThat(run(db, "select count(*) from scratch")).as("only crash recovery empties an unlogged table")
                .isEqualTo("0");
    }

    @Simulation(seeds = 1, delays = Delays.NONE, races = "off")
    void theServerHasTheClockOfItsNode(Sim sim) throws Exception {
        var db = start(sim);
        db.node().clock(Duration.ofHours(5), 0);
        long seconds = Long.parseLong(run(db, "select extract(epoch from now())::bigint"));
        assertThat(seconds - Instant.now().getEpochSecond()).isBetween(5 * 3600L - 2, 5 * 3600L + 2);
    }

    @Simulation(seeds = 1, races = "off")
    void administrationAndLargeTransfersWork(Sim sim) throws Exception {
        var db = start(sim);
        try (var c = db.connect(); var victim = db.connect()) {
            assertThat(Stream.of("create role app login password 'secret'", "create database second",
                    "create index concurrently on t (n)",
                    "create extension pgcrypto", "vacuum full t", "checkpoint").map(sql -> state(c, sql)))
                    .containsOnly("ok");
            assertThat(run(c, "select repeat(?, 3)", "x".repeat(500_000))).hasSize(1_500_000);
            assertThat(c.unwrap(PGConnection.class).getCopyAPI().copyIn("copy t from stdin",
                    new StringReader("7\t0\n8\t0\n"))).isEqualTo(2);
            assertThat(
                    run(c, "select pg_terminate_backend(?, 5000)", victim.unwrap(PGConnection.class).getBackendPID()))
                    .isEqualTo("t");
            assertThat(run(c, "show listen_addresses")).isEmpty();
        }
        try (var app = DriverManager.getConnection("jdbc:postgresql://db/second", "app", "secret")) {
            assertThat(run(app, "select current_user || '@' || current_database()")).isEqualTo("app@second");
        }
    }

    @Test
    void theSeedDecidesWhichWaiterGetsAKey() {
        var winners = new ConcurrentSkipListSet<String>();
        for (long seed = 0; seed < 20 && winners.size() < 2; seed++) {
            Simulator.seed(seed).run(sim -> winners.add(winnerAfterRollback(sim)));
        }
        assertThat(winners).hasSize(2);
    }

    /** The waiters always arrive in the same order. */
    private static String winnerAfterRollback(Sim sim) throws Exception {
        var db = start(sim);
        try (var owner = transaction(db)) {
            run(owner, "insert into t values (9, 0)");
            var first = inBackground(() -> state(db.connect(), "insert into t values (9, 1)"));
            Thread.sleep(10_000);
            var second = inBackground(() -> state(db.connect(), "insert into t values (9, 2)"));
            Thread.sleep(10_000);
            owner.rollback();
            assertThat(List.of(first.get(), second.get())).containsExactlyInAnyOrder("ok", "23505");
            return run(owner, "select n from t where id = 9");
        }
    }
}

package dev.detsim.tests.postgres;

import static dev.detsim.tests.postgres.Sql.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Sim;
import dev.detsim.Simulator;
import dev.detsim.junit.Simulation;
import dev.detsim.postgres.Postgres;
import dev.detsim.tests.LongTest;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.postgresql.PGConnection;

/** The trace hash covers every byte that the server sends, so these workloads read everything that could differ between runs. */
class DeterminismTest {
    @Test
    void eachSeedRepeatsUnderContentionAndFaults() {
        var first =
                LongStream.range(0, 3).map(seed -> Simulator.seed(seed).run(DeterminismTest::storm).hash()).toArray();
        var second = LongStream.range(0, 3).parallel()
                .map(seed -> Simulator.seed(seed).run(DeterminismTest::storm).hash()).toArray();

        assertThat(second).isEqualTo(first).doesNotHaveDuplicates();
    }

    /** Run it with {@code -Ddetsim.check=all} to compare each seed with its replay in another JVM. */
    @LongTest(quickForm = "eachSeedRepeatsUnderContentionAndFaults")
    @Simulation(seeds = 200)
    void keepsItsDataUnderContentionAndFaults(Sim sim) throws Exception {
        storm(sim);
    }

    private static void storm(Sim sim) throws Exception {
        var db = Postgres.start(sim, "db", DeterminismTest::createTables);
        new Workload(sim, db).underFaults(Faults.swarm().with(FaultKind.SLOW_STATEMENT),
                (c, _, _) -> anyTransaction(c));

        db.node().stop(Duration.ofMinutes(1));
        sim.eventually("a clean shutdown", Duration.ofSeconds(30), () -> !db.node().isRunning());
        db.node().start();
        Thread.sleep(10_000);
        run(db, "select string_agg(ctid::text || xmin::text || event::text, ',') || pg_current_wal_insert_lsn() from event");
        assertThat(run(db, "select sum(balance) from account")).isEqualTo("0");
        assertThat(run(db, "select count(*) - count(distinct id) from sent")).isEqualTo("0");
    }

    private static void createTables(Postgres db) throws SQLException {
        run(db, """
                create extension "uuid-ossp";
                create table account (id int primary key, balance int); insert into account select generate_series(0, 2), 0;
                create table event (id serial, key uuid default gen_random_uuid(), ossp uuid default uuid_generate_v4(),
                    at timestamptz default clock_timestamp(), r float default random(), pid int default pg_backend_pid(),
                    xid bigint default txid_current(), up timestamptz default pg_postmaster_start_time(),
                    home text default current_setting('data_directory'));
                insert into event default values;
                create table outbox (id serial primary key, done boolean default false); create table sent (id int)""");
    }

    private static void anyTransaction(Connection c) throws SQLException, InterruptedException {
        switch (random(9)) {
            case 0, 1 -> {
                c.setAutoCommit(false);
                run(c, "set local lock_timeout = " + (random(2) == 0 ? 20 : 2000));
                run(c, "update account set balance = balance - 1 where id = ?", random(3));
                Thread.sleep(random(40));
                run(c, "update account set balance = balance + 1 where id = ? returning ctid", random(3));
                c.commit();
            }
            case 2 -> run(c, "insert into event default values returning ctid::text || xmin::text || event::text");
            case 3 -> run(c,
                    "with o as (insert into outbox default values) select pg_notify('news', clock_timestamp()::text)");
            case 4 -> TransactionBug.relay(c, true);
            case 5 -> {
                run(c, "listen news");
                c.unwrap(PGConnection.class).getNotifications(20);
            }
            case 6 -> run(c, random(4) == 0 ? "checkpoint"
                    : random(3) == 0 ? "vacuum analyze account" : "select 'account'::regclass::oid");
            case 7 -> run(c, "update account set balance = balance + id - 1 returning clock_timestamp()");
            default -> {
                c.setAutoCommit(false);
                run(c, "set local statement_timeout = 30");
                run(c, "select pg_advisory_xact_lock(7), pg_sleep(random() / 25)");
                c.commit();
            }
        }
    }

    private static int random(int bound) {
        return ThreadLocalRandom.current().nextInt(bound);
    }
}

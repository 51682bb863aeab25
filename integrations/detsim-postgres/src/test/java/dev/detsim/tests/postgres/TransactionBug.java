package dev.detsim.tests.postgres;

import static dev.detsim.tests.postgres.Sql.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Sim;
import dev.detsim.postgres.Postgres;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/** Five common mistakes in the use of transactions, each with its fix. */
enum TransactionBug {
    LOST_UPDATE, WRITE_SKEW, OUTBOX_SENT_TWICE, INSERT_IF_ABSENT, ASYNCHRONOUS_COMMIT;

    void simulate(Sim sim, boolean isFixed) throws Exception {
        var load = new Workload(sim, Postgres.start(sim, "db", TransactionBug::createTables));
        switch (this) {
            case LOST_UPDATE -> lostUpdate(load, isFixed);
            case WRITE_SKEW -> writeSkew(load, isFixed);
            case OUTBOX_SENT_TWICE -> outbox(load, isFixed);
            case INSERT_IF_ABSENT -> insertIfAbsent(load, isFixed);
            case ASYNCHRONOUS_COMMIT -> asynchronousCommit(load, isFixed);
        }
    }

    private static void createTables(Postgres db) throws SQLException {
        run(db, """
                create table account (id int primary key, balance int); insert into account values (1, 0);
                create table doctor (id int primary key, on_call boolean); insert into doctor select generate_series(0, 2), true;
                create table outbox (id int primary key, done boolean); insert into outbox select generate_series(1, 6), false;
                create table sent (id int); create table member (name int); create table entry (id serial primary key)""");
    }

    private static void lostUpdate(Workload load, boolean isFixed) throws Exception {
        load.inRounds(3, Duration.ofMillis(300), (c, _, _) -> {
            c.setAutoCommit(false);
            String balance = run(c, "select balance from account where id = 1" + (isFixed ? " for update" : ""));
            run(c, "update account set balance = ? where id = 1", Integer.parseInt(balance) + 1);
            c.commit();
        });
        assertThat(run(load.db(), "select balance from account")).as("balance").isEqualTo("9");
    }

    private static void writeSkew(Workload load, boolean isFixed) throws Exception {
        load.inRounds(1, Duration.ofMillis(30), (c, doctor, _) -> {
            c.setTransactionIsolation(
                    isFixed ? Connection.TRANSACTION_SERIALIZABLE : Connection.TRANSACTION_REPEATABLE_READ);
            c.setAutoCommit(false);
            if (Integer.parseInt(run(c, "select count(*) from doctor where on_call")) > 1) {
                run(c, "update doctor set on_call = false where id = ?", doctor);
            }
            c.commit();
        });
        assertThat(run(load.db(), "select count(*) from doctor where on_call")).as("doctors on call").isEqualTo("1");
    }

    private static void outbox(Workload load, boolean isFixed) throws Exception {
        load.inRounds(3, Duration.ofMillis(300), (c, _, _) -> relay(c, isFixed));
        assertThat(run(load.db(), "select count(*) from sent")).as("messages sent").isEqualTo("6");
    }

    static void relay(Connection c, boolean locks) throws SQLException {
        c.setAutoCommit(false);
        String id = run(c,
                "select id from outbox where not done order by id limit 1" + (locks ? " for update skip locked" : ""));
        if (!id.isEmpty()) {
            run(c, "insert into sent values (?)", Integer.parseInt(id));
            run(c, "update outbox set done = true where id = ?", Integer.parseInt(id));
        }
        c.commit();
    }

    /** This race is within one statement. */
    private static void insertIfAbsent(Workload load, boolean isFixed) throws Exception {
        load.inRounds(10, Duration.ofMillis(2), (c, _, name) -> {
            if (isFixed) {
                run(c, "select pg_advisory_lock(1)");
            }
            run(c, "insert into member select ? where not exists (select 1 from member where name = ?)", name, name);
            if (isFixed) {
                run(c, "select pg_advisory_unlock(1)");
            }
        });
        assertThat(run(load.db(), "select count(*) from member")).as("members").isEqualTo("10");
    }

    private static void asynchronousCommit(Workload load, boolean isFixed) throws Exception {
        var confirmed = new AtomicInteger();
        load.underFaults(Faults.swarm().only(FaultKind.KILL, FaultKind.POWER_OFF), (c, _, _) -> {
            run(c, "set synchronous_commit = " + (isFixed ? "on" : "off"));
            run(c, "insert into entry default values");
            confirmed.incrementAndGet();
        });
        assertThat(Integer.parseInt(run(load.db(), "select count(*) from entry"))).as("rows, of those confirmed")
                .isGreaterThanOrEqualTo(confirmed.get());
    }
}

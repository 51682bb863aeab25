package dev.detsim.tests.postgres;

import static dev.detsim.tests.postgres.Sql.inBackground;
import static dev.detsim.tests.postgres.Sql.run;
import static dev.detsim.tests.postgres.Sql.state;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Delays;
import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.postgres.Postgres;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A statement gets an injected error exactly if a concurrent transaction can give it that error, and a retry then fares the same. */
class RealAbortsTest {
    private static final List<String> STATEMENTS = List.of("select 1", "select n from t", "select n from t for update",
            "select n from t for share", "update t set n = n + 1", "update t set n = 0 where id = 9", "delete from t",
            "insert into log values (1)", "insert into t values (2, 0)",
            "insert into t values (2, 0) on conflict do nothing",
            "with gone as (delete from t returning n) select count(*) from gone");
    private static final String SCHEMA = """
            create table t (id int primary key, n int); create table log (n int);
            create table own (id int primary key, n int); insert into own select generate_series(0, 20), 0;
            create table seen (n int); insert into seen values (0); insert into t values (1, 0)""";
    private static final String RIVAL = "update t set n = n + 1; insert into t values (2, 0), (9, 0)";

    private static Postgres start(Sim sim) throws InterruptedException {
        return Postgres.start(sim, "db", db -> run(db, SCHEMA));
    }

    /** Begins a transaction that has read and written other rows. */
    private static Connection begin(Postgres db, String isolation, int row) throws SQLException {
        var victim = db.connect();
        run(victim, "begin isolation level %s; select n from seen; update own set n = 1 where id = %d; savepoint s"
                .formatted(isolation, row));
        return victim;
    }

    /** Other errors, such as a duplicate key, do not count. After a deadlock, the result of a retry depends on the rival. */
    private static String outcome(Connection victim, String statement, String error) {
        if (!state(victim, statement).equals(error)) {
            return statement + ": passes";
        }
        state(victim, "rollback to s");
        return statement + ": fails"
                + (error.equals("40001") ? ", then %s, then %s".formatted(state(victim, statement),
                        state(victim, "rollback to s; commit")) : "");
    }

    private static List<String> withRival(String isolation, String error) {
        var outcomes = new ArrayList<String>();
        Simulator.seed(1).delays(Delays.NONE).run(sim -> {
            var db = start(sim);
            for (String statement : STATEMENTS) {
                try (var rival = db.connect(); var victim = begin(db, isolation, 0)) {
                    run(rival, "set deadlock_timeout = '1h'; begin isolation level " + isolation + "; " + RIVAL);
                    var rest = inBackground(() -> state(rival, error.equals("40P01")
                            ? "update own set n = 2 where id = 0"
                            : "select count(*) from own; select count(*) from log; update seen set n = 1; commit"));
                    Thread.sleep(1_000);
                    outcomes.add(outcome(victim, statement, error));
                    state(victim, "rollback");
                    rest.get();
                    state(rival, "rollback");
                    run(rival, "delete from t; insert into t values (1, 0)");
                }
            }
        });
        return outcomes;
    }

    private static void withFault(String error, SimBody body) {
        var plan = PlanText.parse("format 6\nseed 1\nfaults listed\nfault error-reply db at 20s for 20s with " + error);
        assertThat(Worlds.run(RunOptions.of(plan), body).failure()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"read committed, 40001", "repeatable read, 40001", "serializable, 40001", "read committed, 40P01"})
    void injectedErrorsAreTheRealOnes(String isolation, String error) {
        var outcomes = new ArrayList<String>();
        withFault(error, sim -> {
            var db = start(sim);
            sim.faults(Faults.swarm().only(FaultKind.ERROR_REPLY), List.of(db.node()));
            var victims = new ArrayList<Connection>();
            for (int row = 0; row < STATEMENTS.size(); row++) {
                victims.add(begin(db, isolation, row));
            }
            Thread.sleep(25_000);
            for (int row = 0; row < STATEMENTS.size(); row++) {
                outcomes.add(outcome(victims.get(row), STATEMENTS.get(row), error));
                state(victims.get(row), "rollback");
            }
        });
        assertThat(String.join("\n", outcomes)).isEqualTo(String.join("\n", withRival(isolation, error)));
    }

    @ParameterizedTest
    @CsvSource({"repeatable read, update t set n = 1, 40001 40001 ok ok",
        "serializable, select n from t, 40001 40001 40001 ok",
        "serializable read only deferrable, select n from t, ok ok ok ok"})
    void aConflictOutlastsTheFaultButNotItsTransaction(String isolation, String statement, String states) {
        withFault("40001", sim -> {
            var db = start(sim);
            sim.faults(Faults.swarm().only(FaultKind.ERROR_REPLY), List.of(db.node()));
            String begin = "begin isolation level " + isolation;
            try (var victim = db.connect()) {
                run(victim, begin + "; select 1; savepoint s");
                Thread.sleep(25_000);
                String first = state(victim, statement);
                sim.heal();
                assertThat(String.join(" ", first, state(victim, "rollback to s; " + statement),
                        state(victim, "rollback to s; commit"), state(victim, begin + "; " + statement + "; commit")))
                        .isEqualTo(states);
            }
        });
    }
}

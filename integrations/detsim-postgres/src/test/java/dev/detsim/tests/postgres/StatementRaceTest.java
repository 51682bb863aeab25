package dev.detsim.tests.postgres;

import static dev.detsim.tests.postgres.Sql.inBackground;
import static dev.detsim.tests.postgres.Sql.run;
import static dev.detsim.tests.postgres.Sql.state;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Delays;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import dev.detsim.postgres.Postgres;
import java.sql.Connection;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Two clients send one statement each at the same time. A server outside the simulation fails with the same error codes. */
class StatementRaceTest {
    private static final String UPWARD = "update t set n = n + 1 where k > 0";
    private static final String DOWNWARD = "update t set n = n + 1 where reversed < 0";

    /** Returns the outcomes of 200 rounds. In a statement, # stands for the round. */
    private static Set<String> outcomes(Sim sim, String one, String other) throws Exception {
        var db = Postgres.start(sim, "db", Map.of("enable_seqscan", "off", "enable_bitmapscan", "off"));
        run(db, "create table t (k int primary key, reversed int unique, n int);"
                + "insert into t select g, -g, 0 from generate_series(1, 50) g");
        var outcomes = new TreeSet<String>();
        try (Connection first = db.connect(); Connection second = db.connect()) {
            for (int i = 0; i < 200 && outcomes.size() < 2; i++) {
                String round = Integer.toString(i);
                var background = inBackground(() -> state(first, one.replace("#", round)));
                outcomes.add(state(second, other.replace("#", round)));
                outcomes.add(background.get());
            }
            assertThat(run(second, "show client_connection_check_interval")).isEqualTo("0");
        }
        return outcomes;
    }

    /** The statement has no executor, so only a preemption before its commit lets the other one in. */
    @Simulation(seeds = 1, delays = Delays.NONE, races = "off")
    void twoCreationsOfATableCollide(Sim sim) throws Exception {
        String create = "create table if not exists t# (k int)";
        assertThat(outcomes(sim, create, create)).containsExactly("23505", "ok");
    }

    /** Each statement must be preempted between two of its rows. */
    @Simulation(seeds = 1, delays = Delays.NONE, races = "off")
    void updatesInOppositeOrdersDeadlock(Sim sim) throws Exception {
        assertThat(outcomes(sim, UPWARD, DOWNWARD)).containsExactly("40P01", "ok");
    }

    @Simulation(seeds = 1, races = "off")
    void updatesInOneOrderDoNot(Sim sim) throws Exception {
        assertThat(outcomes(sim, UPWARD, UPWARD)).containsExactly("ok");
    }
}

package dev.detsim.tests.postgres;

import static dev.detsim.tests.postgres.Sql.inBackground;
import static dev.detsim.tests.postgres.Sql.run;
import static dev.detsim.tests.postgres.Sql.state;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Delays;
import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Sim;
import dev.detsim.Simulator;
import dev.detsim.junit.Simulation;
import dev.detsim.postgres.Postgres;
import dev.detsim.runner.SeedSweep;
import dev.detsim.tests.sharing.SharesJvms;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SlowStatementTest {
    private static final String CANCELED = "57014";

    private static Postgres start(Sim sim) throws InterruptedException {
        return Postgres.start(sim, "db", db -> run(db, """
                create table t (n int); insert into t values (0);
                create function total() returns int language plpgsql as
                'begin for i in 1..9 loop perform from t; end loop; return (select sum(n) from t); end'"""));
    }

    @Simulation(seeds = 1, delays = Delays.NONE, races = "off")
    void aSlowStatementKeepsItsLocksAndCanTimeOut(Sim sim) throws Exception {
        var db = start(sim);
        try (var c = db.connect(); var other = db.connect(); var statement = c.createStatement()) {
            try (var _ = db.slowStatements(Duration.ofSeconds(10))) {
                Duration begin = sim.now();
                assertThat(run(c, "select total()")).isEqualTo("0");
                assertThat(sim.now().minus(begin).toSeconds()).as("one delay for all nested statements").isEqualTo(10);

                var update = inBackground(() -> state(other, "update t set n = 1"));
                Thread.sleep(1000);
                assertThat(state(c, "select from t for update nowait")).isEqualTo("55P03");
                assertThat(update.get()).isEqualTo("ok");

                statement.setQueryTimeout(1);
                assertThatThrownBy(() -> statement.execute("update t set n = 2")).hasMessageContaining("user request");
                run(c, "set statement_timeout = '1s'");
                assertThat(state(c, "update t set n = 3")).isEqualTo(CANCELED);
                assertThat(sim.now().minus(begin).toSeconds()).isEqualTo(22);
            }
            assertThat(run(c, "select total()")).isEqualTo("1");
        }
    }

    @Simulation(seeds = 1, races = "off")
    void aSlowStatementExhaustsAPool(Sim sim) throws Exception {
        var db = start(sim);
        try (var pool = Sql.pool(db, 1)) {
            var only = pool.getConnection();
            db.slowStatements(Duration.ofMinutes(1));
            var slow = inBackground(() -> {
                try (only) {
                    return run(only, "select 1");
                }
            });
            assertThatThrownBy(pool::getConnection).isInstanceOf(SQLTransientConnectionException.class);
            assertThat(slow.get()).isEqualTo("1");
        }
    }

    /** Returns the most milliseconds that the server needs for one of 100 statements, whose timeout is the least that is safe. */
    private static long longest(long seed, Delays delays) {
        var longest = new AtomicLong();
        Simulator.seed(seed).delays(delays).run(sim -> {
            try (var c = Postgres.start(sim, "db", Map.of("statement_timeout", "500")).connect()) {
                for (int i = 0; i < 100; i++) {
                    String millis = run(c, "select (extract(epoch from clock_timestamp() - now()) * 1000)::int");
                    longest.accumulateAndGet(Long.parseLong(millis), Math::max);
                }
            }
        });
        return longest.get();
    }

    @Tag("slow")
    @Test
    void injectedDelaysMakeStatementsALittleSlow() {
        assertThat(longest(0, Delays.NONE)).isLessThan(8);
        assertThat(LongStream.range(0, 100).anyMatch(seed -> longest(seed, Delays.RANDOM) >= 8)).isTrue();
    }

    /** The client retries after a timeout, although the server may still commit. A timeout on the server would roll the statement back. */
    private static void addsOnce(Sim sim, boolean isFixed) throws Exception {
        var db = start(sim);
        sim.faults(Faults.swarm().only(FaultKind.SLOW_STATEMENT).pace(Duration.ofSeconds(1), Duration.ofSeconds(5)),
                List.of(db.node()));
        for (String outcome = ""; !outcome.equals("ok");) {
            try (var c = db.connect()) {
                c.setNetworkTimeout(Runnable::run, 2000);
                run(c, "set statement_timeout = " + (isFixed ? 1000 : 0));
                outcome = state(c, "update t set n = n + 1");
            }
        }
        sim.heal();
        Thread.sleep(30_000);
        assertThat(run(db, "select n from t")).isEqualTo("1");
    }

    @Tag("slow")
    @Test
    void theRandomFaultFindsARetryThatAddsTwice(@TempDir Path directory) throws IOException {
        var first = LongStream.range(0, 100).mapToObj(seed -> Simulator.seed(seed).result(sim -> addsOnce(sim, false)))
                .filter(run -> !run.passed()).findFirst().orElseThrow();

        assertThat(first.failure()).get().isInstanceOf(AssertionError.class);
        Simulator.seed(first.seed()).run(sim -> addsOnce(sim, true));

        Path plan = directory.resolve("plan.txt");
        Simulator.seed(first.seed()).planTo(plan).result(sim -> addsOnce(sim, false));
        assertThat(plan).content().contains("\nfault slow-statement db ");
        assertThat(Simulator.plan(plan).result(sim -> addsOnce(sim, false)).hash()).isEqualTo(first.hash());
    }

    @Tag("slow")
    @Test
    @SharesJvms
    void theReportNamesTheFaultAndTheStatement() {
        assertThatThrownBy(() -> SeedSweep.seeds(100).named("addsOnce").run(sim -> addsOnce(sim, false))).asString()
                .contains("of the statements on db stall for", "ms longer in update t set n = n + 1",
                        "Replay: verified");
    }
}

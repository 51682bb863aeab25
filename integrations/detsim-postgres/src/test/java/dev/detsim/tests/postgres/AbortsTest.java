package dev.detsim.tests.postgres;

import static dev.detsim.tests.postgres.Sql.run;
import static dev.detsim.tests.postgres.Sql.state;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.RunResult;
import dev.detsim.Sim;
import dev.detsim.Simulator;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.junit.Simulation;
import dev.detsim.postgres.Postgres;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Injected deadlock errors and serialization failures are real aborts, and occur only where real ones can. */
class AbortsTest {
    private static final Faults ERRORS = Faults.swarm().only(FaultKind.ERROR_REPLY);

    private static Postgres start(Sim sim) throws InterruptedException {
        return Postgres.start(sim, "db", db -> run(db, "create table t (n int); insert into t values (0)"));
    }

    @ParameterizedTest
    @CsvSource({"40P01, read committed, ok, 40P01, ok", "40001, read committed, ok, ok, ok",
        "40001, repeatable read, ok, 40001, ok",
        "40001, serializable, 40001, 40001, 40001"})
    void abortsWhatCouldReallyFail(String error, String isolation, String read, String write, String commit) {
        var plan = PlanText.parse("format 6\nseed 1\nfaults listed\nfault error-reply db at 20s for 20s with " + error);

        RunResult result = Worlds.run(RunOptions.of(plan), sim -> {
            var db = start(sim);
            sim.faults(ERRORS, List.of(db.node()));
            try (var c = db.connect()) {
                run(c, "set default_transaction_isolation = '" + isolation + "'");
                run(c, "begin; update t set n = n + 10");
                Thread.sleep(25_000);
                assertThat(state(c, "commit")).isEqualTo(commit);
                assertThat(state(c, "select n from t")).isEqualTo(read);
                assertThat(state(c, "begin; update t set n = n + 1")).isEqualTo(write);
                sim.heal();
                assertThat(state(c, "select 1")).isEqualTo(write.equals("ok") ? "ok" : "25P02");
                run(c, "commit");
                assertThat(run(c, "select n from t")).asInt()
                        .isEqualTo((commit.equals("ok") ? 10 : 0) + (write.equals("ok") ? 1 : 0));
            }
        });

        assertThat(result.failure()).isEmpty();
    }

    private static void adds(Sim sim, boolean retries) throws Exception {
        var db = start(sim);
        try (var c = db.connect()) {
            sim.faults(ERRORS, List.of(db.node()));
            Thread.sleep(300);
            while (!state(c, "update t set n = n + 1").equals("ok") && retries) {
                Thread.sleep(100);
            }
            assertThat(run(c, "select n from t")).isEqualTo("1");
        }
    }

    @Simulation(seeds = 3, races = "off", enumerate = "faults")
    void aRetryIsEnough(Sim sim) throws Exception {
        adds(sim, true);
    }

    @Test
    void randomAbortsRevealAMissingRetry() {
        assertThat(IntStream.range(0, 30).boxed()
                .flatMap(seed -> Simulator.seed(seed).result(sim -> adds(sim, false)).failure().stream()).findFirst())
                .get().asString().contains("but was: \"0\"");
    }
}

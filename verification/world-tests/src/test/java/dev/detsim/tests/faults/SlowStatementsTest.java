package dev.detsim.tests.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.RunResult;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.core.access.WorldAccess;
import dev.detsim.core.access.WorldAccess.SlowStatements;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The core's part of slow statements. {@code detsim-postgres} tests them with a real server. */
class SlowStatementsTest {
    private static final Faults SLOW = Faults.swarm().only(FaultKind.SLOW_STATEMENT);
    private static final String PLAN = "format 8\nfaults listed\nfault slow-statement db at 1s for 2s of 25%\n";

    private static Node idle(Sim sim, String name) {
        return sim.node(name).main(() -> Thread.sleep(Long.MAX_VALUE)).start();
    }

    private static RunResult withPlan(SimBody body) {
        return Worlds.run(RunOptions.of(0).planned(PlanText.parse(PLAN)), body);
    }

    @Test
    void aListedFaultStallsItsShareOfStatementsUntilItEnds() {
        RunResult run = withPlan(sim -> {
            Node db = idle(sim, "db");
            SlowStatements slow = WorldAccess.of(sim).slowStatements(db);
            sim.faults(SLOW, List.of(db));
            assertThat(slow.arePossible()).isFalse();
            Thread.sleep(2000);
            assertThat(Stream.generate(slow::nextDelay).limit(1000).toList()).filteredOn(delay -> !delay.isZero())
                    .allMatch(delay -> delay.toMillis() > 500 && delay.toMillis() <= 1000);
            Thread.sleep(2000);
            assertThat(slow.arePossible()).isFalse();
        });

        assertThat(run.failure()).isEmpty();
        assertThat(run.counters().get("effective.slow-statement")).isBetween(250L - 41, 250L + 41);
    }

    @Test
    void randomFaultsAffectOnlyDatabaseServers() {
        RunResult run = Simulator.seed(0).run(sim -> {
            Node db = idle(sim, "db");
            SlowStatements slow = WorldAccess.of(sim).slowStatements(db);
            sim.faults(SLOW, List.of(idle(sim, "app"), db));
            for (int i = 0; i < 100; i++) {
                Thread.sleep(slow.nextDelay().plusMillis(100));
            }
        });

        assertThat(run.counters().get("effective.slow-statement")).isPositive();
    }

    @Test
    void withoutADatabaseServerOnlyOtherKindsAreInjected() {
        assertThat(Simulator.seed(0).run(sim -> {
            sim.faults(SLOW.with(FaultKind.PAUSE), List.of(idle(sim, "app")));
            Thread.sleep(10_000);
        }).counters()).containsKey("drawn.pause").doesNotContainKey("drawn.slow-statement");
        assertThat(Simulator.seed(0).result(sim -> sim.faults(SLOW, List.of(idle(sim, "app")))).failure().orElseThrow())
                .hasMessageContaining("cannot be injected into [app]: expected a database server");
        assertThat(withPlan(sim -> sim.faults(Faults.swarm(), List.of(idle(sim, "db")))).failure().orElseThrow())
                .hasMessageContaining("slow statements into [db]: expected one of the database servers");
    }

    @Test
    void aNegativeDelayIsRejected() {
        assertThat(Simulator.seed(0)
                .result(sim -> WorldAccess.of(sim).slowStatements(idle(sim, "db")).inject(Duration.ofSeconds(-1)))
                .failure().orElseThrow()).hasMessageContaining("on node [db] is [PT-1S]: expected a duration");
    }
}

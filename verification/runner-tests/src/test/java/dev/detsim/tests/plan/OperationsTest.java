package dev.detsim.tests.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.Simulator;
import dev.detsim.junit.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/** Operations of a workload that have names can be left out of a run, and are, until only those are left that a failure takes. */
class OperationsTest {
    @TempDir
    private Path directory;

    /** No test by its name: the third order and the seventh do not go together. */
    static class Shop {
        @Simulation(seeds = 2)
        void takesOrders(Sim sim) throws Exception {
            assertThat(orders(sim).containsAll(List.of(3, 7))).isFalse();
        }
    }

    private static List<Integer> orders(Sim sim) throws Exception {
        var taken = new ArrayList<Integer>();
        for (int i = 0; i < 10; i++) {
            var order = i;
            var runs = sim.operation("order " + order, () -> taken.add(order));
            assertThat(runs).isEqualTo(taken.contains(order));
        }
        return taken;
    }

    @Tag("slow")
    @Test
    void aReportNamesThoseThatTheFailureTakes() throws IOException {
        var plan = directory.resolve("plan");
        var report = EngineTestKit.engine("detsim").selectors(selectClass(Shop.class))
                .configurationParameter("detsim.planTo", plan.toString()).execute().testEvents().failed().stream()
                .map(event -> event.getRequiredPayload(TestExecutionResult.class).getThrowable().orElseThrow())
                .map(Throwable::toString).findFirst().orElseThrow();
        assertThat(report).containsPattern("\nMinimal trigger: 2 operations \\(shrunk from (.*, )?10 operations\\)")
                .contains("\n  operations order 3, order 7\n");
        assertThat(Files.readString(plan))
                .contains("\noperations listed\noperation order 3\noperation order 7\nfaults ");
    }

    @Test
    void aPlanSaysWhichRun() throws IOException {
        var plan = Files.writeString(directory.resolve("some"),
                "seed 0\noperations listed\noperation order 2\noperation  order 5\n");
        Simulator.plan(plan).run(sim -> assertThat(orders(sim)).containsExactly(2, 5));
        Simulator.seed(0).run(sim -> assertThat(orders(sim)).hasSize(10));
    }

    @Test
    @SuppressWarnings("NullAway") // Passes null on purpose.
    void eachHasANameAndSomethingToDo() {
        Node.Main nothing = () -> {
        };
        Simulator.seed(0).run(sim -> {
            assertThatThrownBy(() -> sim.operation(" ", nothing)).isInstanceOf(IllegalArgumentException.class)
                    .hasMessage("operation name is [ ]: expected a descriptive name such as order 7");
            assertThatThrownBy(() -> sim.operation(null, nothing)).isInstanceOf(NullPointerException.class)
                    .hasMessage("operation name is [null]: expected a name such as order 7");
            assertThatThrownBy(() -> sim.operation("order 7", null)).isInstanceOf(NullPointerException.class)
                    .hasMessage("operation [order 7] is [null]: expected the code to run");
        });
    }
}

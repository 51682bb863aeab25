package dev.detsim.tests.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Exit;
import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.junit.Simulation;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rolling restarts, and waiting for a node's port or exit. */
class RollingRestartTest {
    private static final int PORT = 7000;
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Faults ROLLING = Faults.swarm().only(FaultKind.ROLLING_RESTART);

    private final List<String> log = new CopyOnWriteArrayList<>();

    /** Returns a server that needs 2 s to start, and so many milliseconds for its shutdown hook. */
    private Node.Main server(String name, long shutdownMillis) {
        return () -> {
            Thread.sleep(2000);
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                log.add("down " + name);
                LockSupport.parkNanos(shutdownMillis * 1_000_000);
            }));
            log.add("up " + name);
            try (var socket = new ServerSocket(PORT)) {
                socket.accept().close();
            }
        };
    }

    private List<Node> cluster(Sim sim, long shutdownMillis) throws InterruptedException {
        var nodes = sim.nodes("n", 3);
        for (var node : nodes) {
            node.main(server(node.name(), shutdownMillis)).start().awaitPort(PORT, MINUTE);
        }
        log.clear();
        return nodes;
    }

    private static void heal(Sim sim, List<Node> nodes) throws InterruptedException {
        sim.heal();
        Thread.sleep(40_000);
        for (var node : nodes) {
            node.awaitPort(PORT, Duration.ZERO);
        }
    }

    @Simulation(seeds = 10)
    void eachNodeIsUpAgainBeforeTheNextOneStops(Sim sim) throws Exception {
        var nodes = cluster(sim, 1000);

        sim.faults(ROLLING, nodes);
        Thread.sleep(30_000);
        heal(sim, nodes);

        assertThat(String.join(",", log) + ",").matches("(down (n\\d),up \\2,){4,}");
        assertThat(log.subList(0, 6)).doesNotHaveDuplicates();
        assertThat(nodes).allMatch(node -> node.exit().orElseThrow().status() == 143);
    }

    @Tag("slow")
    @Simulation(seeds = 20)
    void otherFaultsDoNotBreakTheQuorumMeanwhile(Sim sim) throws Exception {
        var nodes = cluster(sim, 1000);
        sim.always("a majority runs", () -> nodes.stream().filter(Node::isRunning).count() >= 2);

        sim.faults(ROLLING.with(FaultKind.KILL), nodes);
        Thread.sleep(30_000);

        heal(sim, nodes);
    }

    @Simulation(seeds = 2)
    void aProcessThatDoesNotEndIsKilledAndStartsAgain(Sim sim) throws Exception {
        var nodes = cluster(sim, 3_600_000);

        sim.faults(ROLLING, nodes);
        Thread.sleep(10_000);
        heal(sim, nodes);

        assertThat(nodes.stream().flatMap(node -> node.exit().stream()).map(Exit::status)).containsExactly(137);
    }

    @Test
    void itsPlanGivesTheSameRun(@TempDir Path directory) throws IOException {
        SimBody body = sim -> {
            var nodes = cluster(sim, 100);
            sim.faults(ROLLING.with(FaultKind.PAUSE), nodes);
            Thread.sleep(40_000);
            heal(sim, nodes);
        };
        var plans = new StringBuilder();
        for (int seed = 0; seed < 5; seed++) {
            var file = directory.resolve(seed + ".plan");
            var first = Simulator.seed(seed).planTo(file).run(body);

            assertThat(Simulator.plan(file).run(body).hash()).isEqualTo(first.hash());
            plans.append(Files.readString(file));
        }
        assertThat(plans).contains("format 9\n", "fault rolling-restart n");
    }

    @Test
    void theDefaultFaultsLeaveItOut() {
        assertThat(Faults.swarm().kinds()).doesNotContain(FaultKind.ROLLING_RESTART);
    }

    @Tag("slow")
    @Simulation(seeds = 5)
    void aTestCanWaitForAPortAndAnExit(Sim sim) throws Exception {
        var node = sim.node("n").main(server("n", 1000));
        assertThatThrownBy(() -> node.awaitExit(MINUTE)).hasMessageContaining("has never been started");
        assertThatThrownBy(() -> node.awaitPort(0, MINUTE)).hasMessageContaining("is [0]: expected 1 to 65535");
        assertThatThrownBy(() -> node.start().awaitPort(PORT, Duration.ofMillis(100)))
                .hasMessageEndingWith("it runs, but listens on no port");

        node.awaitPort(PORT, MINUTE);
        assertThatThrownBy(() -> node.awaitPort(80, MINUTE)).hasMessageEndingWith("it listens on [7000]");
        assertThatThrownBy(() -> node.awaitExit(MINUTE)).isInstanceOf(AssertionError.class)
                .hasMessageContaining("did not end within");
        new Socket(node.address(), PORT).close();

        assertThat(node.awaitExit(MINUTE).status()).isZero();
        assertThatThrownBy(() -> node.awaitPort(PORT, MINUTE))
                .hasMessageEndingWith("its process has exited with status 0");
        node.start().stop(MINUTE);
        assertThat(node.awaitExit(MINUTE).status()).isEqualTo(143);
        node.start().powerOff();
        assertThatThrownBy(() -> node.awaitExit(MINUTE)).hasMessageContaining("has lost its power");
    }
}

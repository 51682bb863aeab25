package dev.detsim.tests.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.Simulator;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A connection goes silent for good, while new ones work. */
class SilentConnectionTest {
    private static Node startEchoServer(Sim sim) throws InterruptedException {
        Node server = sim.node("server").main(() -> {
            try (var listener = new ServerSocket(7)) {
                while (true) {
                    Socket client = listener.accept();
                    Thread.ofPlatform().start(() -> echo(client));
                }
            }
        }).start();
        Thread.sleep(1000);
        return server;
    }

    private static void echo(Socket client) {
        try (client) {
            client.getInputStream().transferTo(client.getOutputStream());
        } catch (IOException gone) {
            // The client has given up.
        }
    }

    private static boolean answers(Socket socket) throws IOException {
        socket.setSoTimeout(5000);
        socket.getOutputStream().write(1);
        try {
            return socket.getInputStream().read() == 1;
        } catch (SocketTimeoutException silence) {
            return false;
        }
    }

    @Test
    void existingConnectionsStaySilentAfterHealingAndNewOnesWork() {
        Simulator.seed(0).run(sim -> {
            Node server = startEchoServer(sim);
            try (var old = new Socket(server.address(), 7)) {
                assertThat(answers(old)).isTrue();

                assertThat(sim.network().to(server).port(8).silence()).isZero();
                assertThat(sim.network().to(server).silence()).isOne();
                sim.heal();

                assertThat(answers(old)).isFalse();
                try (var fresh = new Socket(server.address(), 7)) {
                    assertThat(answers(fresh)).isTrue();
                }
            }
        });
    }

    @Test
    void theFaultOfAPlanSilencesOneConnection() {
        var plan = PlanText.parse("format 3\nfaults listed\nfault silent-connection server at 3s for 0.1s");

        var run = Worlds.run(RunOptions.of(plan), sim -> {
            Node server = startEchoServer(sim);
            sim.faults(Faults.swarm(), List.of(server));
            try (var one = new Socket(server.address(), 7); var other = new Socket(server.address(), 7)) {
                Thread.sleep(5000);

                assertThat(List.of(answers(one), answers(other))).containsExactlyInAnyOrder(true, false);
            }
        });

        assertThat(run.failure()).isEmpty();
        assertThat(run.counters()).containsEntry("effective.silent-connection", 1L);
    }
}

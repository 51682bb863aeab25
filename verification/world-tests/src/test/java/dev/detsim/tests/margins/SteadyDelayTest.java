package dev.detsim.tests.margins;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.io.FileOutputStream;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the plan lines for a steady delay and for a pause before a write do. */
@SuppressWarnings("AddressSelection") // A node has one address.
class SteadyDelayTest {
    private final LinkedBlockingQueue<Long> arrivals = new LinkedBlockingQueue<>();

    private static void run(String fault, SimBody body) {
        var plan =
                PlanText.parse("format 9\nseed 1\ntime-limit 20s\ndelays none\nfaults listed\nfault " + fault + "\n");
        assertThat(plan.faults().orElseThrow().getFirst().line()).isEqualTo("fault " + fault);
        assertThat(Worlds.run(RunOptions.of(plan), body).failure()).isEmpty();
    }

    /** Starts n1 and n2, which are targets, and n3, which is none. */
    private List<Node> start(Sim sim) throws InterruptedException {
        List<Node> nodes = sim.nodes("n", 3);
        nodes.forEach(node -> node.main(() -> {
            while (true) {
                sim.network().mailbox().receive(String.class);
                arrivals.add(sim.now().toMillis());
            }
        }).start());
        sim.faults(Faults.swarm(), nodes.subList(0, 2));
        Thread.sleep(1500);
        return nodes;
    }

    private static long send(Sim sim, Node from, Node to) throws Exception {
        return from.call(() -> {
            sim.network().mailbox().send(to.name(), "hello");
            return sim.now().toMillis();
        });
    }

    @ParameterizedTest
    @CsvSource({"inbound, 1, 0, 300", "inbound, 0, 1, 0", "outbound, 0, 1, 300", "outbound, 1, 0, 0",
        "inbound, 2, 0, 0",
        "outbound, 0, 2, 0"})
    void delaysOneDirectionBetweenTargets(String direction, int from, int to, long millis) {
        run("slow-link n1 at 1s for 5s by 300ms " + direction, sim -> {
            var nodes = start(sim);
            long sent = send(sim, nodes.get(from), nodes.get(to));
            assertThat(arrivals.take() - sent).isBetween(millis, millis + 3);
        });
    }

    @Test
    void noPacketOutlastsTheFault() {
        run("slow-link n1 at 1s for 2s by 9000ms inbound", sim -> {
            var nodes = start(sim);
            send(sim, nodes.get(1), nodes.get(0));
            assertThat(arrivals.take()).isBetween(3000L, 3003L);
        });
    }

    /** The wait is longer than the time limit, which must grow by as much. */
    @Test
    void healWaitsForThePacketsOfADelayThatItEnds() {
        run("slow-link n1 at 1s for 100s by 30000ms inbound", sim -> {
            var nodes = start(sim);
            send(sim, nodes.get(1), nodes.get(0));
            sim.heal();
            sim.eventually("the message arrives", Duration.ofMillis(50), () -> !arrivals.isEmpty());
        });
    }

    /** The node reads before each write, and the pause must not begin at a read. */
    @ParameterizedTest
    @ValueSource(strings = {"mailbox", "tcp", "udp", "file"})
    void aPauseWaitsForASendOrWrite(String device) {
        run("pause n1 at 1s write 2 for 2s", sim -> {
            sim.node("peer").main(() -> {
                try (var listener = new ServerSocket(7000); var socket = listener.accept()) {
                    socket.getInputStream().readAllBytes();
                }
            }).start().awaitPort(7000, Duration.ofSeconds(1));
            sim.faults(Faults.swarm(), List.of(sim.node("n1").main(() -> {
                Callable<?> write = writer(sim, device);
                Thread.sleep(1100);
                for (int round = 0; round < 2; round++) {
                    Files.readString(Path.of("input"));
                    arrivals.add(sim.now().toSeconds());
                    write.call();
                    arrivals.add(sim.now().toSeconds());
                }
            }).start()));
            Thread.sleep(4000);
            assertThat(arrivals).containsExactly(1L, 1L, 1L, 3L);
        });
    }

    private static Callable<?> writer(Sim sim, String device) throws Exception {
        Files.writeString(Path.of("input"), "text");
        var stream = device.equals("tcp") ? new Socket("peer", 7000).getOutputStream() : new FileOutputStream("output");
        var datagrams = new DatagramSocket();
        return () -> {
            switch (device) {
                case "mailbox" -> sim.network().mailbox().send("peer", "hello");
                case "udp" -> datagrams.send(new DatagramPacket(new byte[1], 1, new InetSocketAddress("peer", 7000)));
                default -> stream.write(1);
            }
            return device;
        };
    }
}

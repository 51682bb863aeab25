package dev.detsim.tests.net;

import static dev.detsim.tests.net.Channels.of;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Fault;
import dev.detsim.Network;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Names that a test gives to hosts, and their addresses. */
class NamesTest {
    private static final int PORT = 7000;

    private static String lookup(String name) {
        return of(() -> Arrays.toString(InetAddress.getAllByName(name)));
    }

    @Test
    void namesAreRememberedForHalfAMinute() {
        passes(sim -> {
            sim.nodes("n", 2);
            sim.network().names().set("db", "n1");
            assertThat(lookup("db")).isEqualTo("[db/10.0.0.2]");
            sim.network().names().set("db", "n2", "192.0.2.7");
            Thread.sleep(Duration.ofSeconds(29));
            assertThat(lookup("db")).isEqualTo("[db/10.0.0.2]");
            Thread.sleep(Duration.ofSeconds(2));
            assertThat(lookup("DB")).isEqualTo("[DB/10.0.0.3, DB/192.0.2.7]");
            assertThat(InetAddress.ofLiteral("192.0.2.7").getHostName()).isEqualTo("db");
            sim.network().names().remove("db");
            Thread.sleep(Duration.ofSeconds(31));
            assertThat(lookup("db")).isEqualTo("java.net.UnknownHostException: db: Name or service not known");
            sim.network().names().set("db", "n1");
            assertThat(lookup("db")).isEqualTo("java.net.UnknownHostException: db");
            Thread.sleep(Duration.ofSeconds(11));
            assertThat(lookup("db")).isEqualTo("[db/10.0.0.2]");
        });
    }

    @Test
    void otherProcessesRememberOtherThings() {
        passes(sim -> {
            Node node = sim.node("n").main(() -> Thread.sleep(Duration.ofHours(1))).start();
            sim.network().names().set("db", "10.0.0.8");
            assertThat(lookup("db")).isEqualTo("[db/10.0.0.8]");
            sim.network().names().set("db", "10.0.0.9");
            assertThat(node.call(() -> lookup("db"))).isEqualTo("[db/10.0.0.9]");
            assertThat(lookup("db")).isEqualTo("[db/10.0.0.8]");
        });
    }

    @Test
    void theNameServiceMayFailOrTakeItsTime() {
        passes(sim -> {
            sim.node("n");
            Duration start = sim.now();
            try (Fault _ = sim.network().names().failure(Duration.ofSeconds(10))) {
                assertThat(lookup("n")).isEqualTo("java.net.UnknownHostException: n: Temporary failure in name"
                        + " resolution");
                assertThat(lookup("localhost")).isEqualTo("[localhost/127.0.0.1]");
            }
            assertThat(sim.now().minus(start)).isBetween(Duration.ofSeconds(10), Duration.ofSeconds(11));
            Thread.sleep(Duration.ofSeconds(11));
            start = sim.now();
            try (Fault _ = sim.network().names().slow(Duration.ofSeconds(2), Duration.ofSeconds(3))) {
                assertThat(lookup("n")).isEqualTo("[n/10.0.0.2]");
            }
            assertThat(sim.now().minus(start)).isBetween(Duration.ofSeconds(2), Duration.ofSeconds(4));
        });
    }

    /** As by a file of hosts, or DNS (RFC 4343). */
    @Test
    void namesOfNodesAreFoundWhateverTheCase() {
        passes(sim -> {
            sim.node("Server");
            sim.node("other");
            sim.node("OTHER");
            assertThat(lookup("SERVER")).isEqualTo("[SERVER/10.0.0.2]");
            assertThat(lookup("server")).isEqualTo("[server/10.0.0.2]");
            assertThat(lookup("other") + lookup("OTHER")).isEqualTo("[other/10.0.0.3][OTHER/10.0.0.4]");
        });
    }

    /** A JVM asks for the name of its host, and looks it up: Debian's installer, for one, writes down a loopback address. */
    @Test
    void theAddressOfTheOwnHostIsThatOfItsName() {
        passes(sim -> {
            Node node = sim.node("n").main(() -> Thread.sleep(Duration.ofHours(1))).start();
            assertThat(node.call(NamesTest::localHost)).isEqualTo("n/10.0.0.2");
            sim.network().names().set("n", "127.0.1.1");
            assertThat(node.call(NamesTest::localHost)).as("remembered for 5 seconds").isEqualTo("n/10.0.0.2");
            Thread.sleep(Duration.ofSeconds(6));
            assertThat(node.call(NamesTest::localHost)).isEqualTo("n/127.0.1.1");
            Thread.sleep(Duration.ofSeconds(6));
            try (Fault _ = sim.network().names().failure(Duration.ZERO)) {
                assertThat(node.call(NamesTest::localHost)).startsWith("java.net.UnknownHostException: ")
                        .endsWith("n: Temporary failure in name resolution");
            }
        });
    }

    private static String localHost() {
        return of(InetAddress::getLocalHost);
    }

    /** Netty's DNS client, for one, reads them instead of asking the JDK. */
    @Test
    void theFilesThatNameHostsKnowTheNodes() {
        passes(sim -> {
            List<Node> nodes = sim.nodes("n", 2);
            nodes.forEach(node -> node.main(() -> Thread.sleep(Duration.ofHours(1))).start());
            assertThat(nodes.getLast().call(() -> Files.readAllLines(Path.of("/etc/hosts"))))
                    .contains("127.0.0.1 localhost", "10.0.0.2 n1", "10.0.0.3 n2");
            assertThat(nodes.getLast().call(() -> Files.readString(Path.of("/etc/hostname")))).isEqualTo("n2\n");
            assertThat(nodes.getLast().call(() -> Files.readString(Path.of("/etc/resolv.conf"))))
                    .isEqualTo("nameserver 127.0.0.1\n");
        });
    }

    private static Node server(Sim sim) throws InterruptedException {
        Node server = sim.node("server").main(() -> {
            try (ServerSocket listener = new ServerSocket(PORT)) {
                for (;;) {
                    try (Socket client = listener.accept()) {
                        client.getOutputStream().write(client.getInetAddress().getAddress().length);
                    }
                }
            }
        }).start();
        Thread.sleep(100);
        return server;
    }

    @Test
    void aNodeMayHaveSeveralAddressesOfBothKinds() {
        passes(sim -> {
            Network network = sim.network();
            Node server = server(sim);
            network.address(server, "fd00::7");
            network.address(server, "10.1.0.1");
            assertThat(lookup("server")).isEqualTo("[server/10.0.0.2, server/10.1.0.1, server/fd00:0:0:0:0:0:0:7]");
            assertThat(ask("10.1.0.1")).isEqualTo("4");
            assertThat(ask("fd00::7")).isEqualTo("java.net.SocketException: Network is unreachable");
            Node client = sim.node("client");
            network.address(client, "fd00::9");
            client.main(() -> assertThat(ask("fd00::7")).isEqualTo("16")).start();
            Thread.sleep(1000);
            assertThat(client.isRunning()).isFalse();
            assertThat(server.call(() -> NetworkInterface.getByName("eth0").inetAddresses().toList())).hasSize(3);
            assertThat(server.call(() -> NetworkInterface.networkInterfaces().map(NetworkInterface::getName).toList()))
                    .isEqualTo(List.of("eth0", "lo"));
        });
    }

    private static String ask(String host) {
        return of(() -> {
            try (Socket socket = new Socket(host, PORT)) {
                return socket.getInputStream().read();
            }
        });
    }

    @Test
    void datagramsGoOverBothKinds() {
        passes(sim -> {
            Node echo = sim.node("echo").main(NamesTest::echo).start();
            sim.network().address(echo, "fd00::7");
            Node client = sim.node("client").main(() -> Thread.sleep(Duration.ofHours(1))).start();
            sim.network().address(client, "fd00::8");
            Thread.sleep(100);
            assertThat(client.call(() -> {
                try (DatagramSocket socket = new DatagramSocket()) {
                    DatagramPacket packet = new DatagramPacket(new byte[3], 3, InetAddress.ofLiteral("fd00::7"), PORT);
                    socket.send(packet);
                    socket.receive(packet);
                    return packet.getAddress().getHostAddress() + " " + packet.getLength();
                }
            })).isEqualTo("fd00:0:0:0:0:0:0:7 3");
        });
    }

    private static void echo() throws IOException {
        try (DatagramSocket socket = new DatagramSocket(PORT)) {
            DatagramPacket packet = new DatagramPacket(new byte[3], 3);
            socket.receive(packet);
            socket.send(packet);
        }
    }

    @Test
    void mistakesAreNamed() {
        passes(sim -> {
            Node node = sim.node("n");
            assertThatThrownBy(() -> sim.network().names().set("db", "nobody")).hasMessage(
                    "address [nobody] of host name [db]: expected an IP address such as 10.0.0.7, or the name of a node");
            assertThatThrownBy(() -> sim.network().names().set("db"))
                    .hasMessage("host name [db] has no address: expected at least one IP address or node name");
            assertThatThrownBy(() -> sim.network().address(node, "10.0.0.1")).hasMessage(
                    "address [10.0.0.1] of node [n]: expected an unused IP address, such as 10.0.0.7 or fd00::7");
            assertThatThrownBy(() -> sim.network().address(node, "::1")).hasMessage(
                    "address [0:0:0:0:0:0:0:1] of node [n]: expected a unicast address such as 10.0.0.7");
        });
    }

    private static void passes(SimBody body) {
        for (long seed : List.of(1L, 2L, 3L)) {
            Worlds.run(RunOptions.of(seed), body).failure().ifPresent(e -> {
                throw new AssertionError("seed " + seed, e);
            });
        }
    }
}

package dev.detsim.tests.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.detsim.Delays;
import dev.detsim.Fault;
import dev.detsim.Network;
import dev.detsim.Node;
import dev.detsim.Partition;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.Verdict;
import dev.detsim.core.plan.NodeSpeed;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.plan.ThreadPlan;
import dev.detsim.core.run.Worlds;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** Each fault of the network strikes as often as it was asked to, and only what it was asked to. */
class TrafficTest {
    private static final int PORT = 7000;
    private static final int SENT = 10_000;
    private static final int INTS = 4;
    /** Three standard deviations of how many of {@link #SENT} a fault with a rate of a tenth strikes. */
    private static final long LUCK = 90;
    private static final Duration NONE = Duration.ZERO;
    /** No thread is held up or slow to go on, so that only the network takes time. */
    private static final RunPlan UNDISTURBED = RunPlan.of(3)
            .scheduled(new ThreadPlan(Optional.empty(),
                    List.of(new NodeSpeed("test", 0), new NodeSpeed("receiver", 0)), Delays.NONE,
                    Optional.empty(), Optional.empty()));

    /** A datagram that has arrived. */
    private record Arrival(int number, Duration after, boolean intact) {
    }

    @Test
    void lossLosesItsShare() {
        assertThat((long) arrivals(network -> network.loss(0.1)).size()).isCloseTo(SENT * 9 / 10, within(LUCK));
    }

    @Test
    void duplicationDoublesItsShare() {
        List<Arrival> all = arrivals(network -> network.duplication(0.1));
        assertThat((long) all.size() - SENT).isCloseTo(SENT / 10, within(LUCK));
        assertThat(all.stream().mapToInt(Arrival::number).distinct().count()).isEqualTo(SENT);
    }

    @Test
    void corruptedDatagramsAreDropped() {
        List<Arrival> all = arrivals(network -> network.corruption(0.1));
        assertThat((long) all.size()).isCloseTo(SENT * 9 / 10, within(LUCK));
        assertThat(all).allMatch(Arrival::intact);
    }

    @Test
    void reorderingDelaysItsShare() {
        List<Arrival> all = arrivals(network -> network.reordering(0.1, Duration.ofMillis(100)));
        assertThat(later(all, Duration.ofMillis(1))).isCloseTo(SENT / 10, within(LUCK));
        assertThat(later(all, Duration.ofMillis(50))).isCloseTo(SENT / 20, within(LUCK));
        assertThat(later(all, Duration.ofMillis(101))).isZero();
    }

    @Test
    void longTailIsAsLongAsItSays() {
        List<Arrival> all = arrivals(network -> network.longTail(Duration.ofMillis(10), Duration.ofMillis(100)));
        assertThat(later(all, Duration.ofMillis(10))).isCloseTo(SENT / 2, within(150L));
        assertThat(later(all, Duration.ofMillis(100))).isCloseTo(SENT / 100, within(30L));
    }

    @Test
    void slownessIsUniform() {
        List<Arrival> all = arrivals(network -> network.slow(Duration.ofMillis(10), Duration.ofMillis(20)));
        assertThat(later(all, Duration.ofMillis(10).minusNanos(1))).isEqualTo(SENT);
        assertThat(later(all, Duration.ofMillis(15))).isCloseTo(SENT / 2, within(150L));
        assertThat(later(all, Duration.ofMillis(21))).isZero();
    }

    private static long later(List<Arrival> all, Duration than) {
        return all.stream().filter(arrival -> arrival.after().compareTo(than) > 0).count();
    }

    /** 16 bytes a millisecond are 16 kB a second, of which half fits: the others find the queue full. */
    @Test
    void bandwidthLetsThroughWhatFits() {
        List<Arrival> all = arrivals(network -> network.bandwidth(8_000, Duration.ofMillis(200)));
        assertThat((long) all.size()).isCloseTo(SENT / 2, within(200L));
        assertThat(later(all, Duration.ofMillis(202))).isZero();
    }

    /** Ten seconds, and some for acknowledgements, which wait behind the bytes that come back. */
    @Test
    void tcpTakesTheTimeThatItsBytesNeed() {
        passes(sim -> {
            echo(sim, "server");
            sim.network().to(sim.node("other")).bandwidth(1, NONE);
            sim.network().bandwidth(100_000, NONE);
            Duration start = sim.now();
            try (Socket socket = new Socket("server", PORT)) {
                Thread.ofPlatform().start(() -> sendAll(socket, new byte[1_000_000]));
                assertThat(socket.getInputStream().readAllBytes()).hasSize(1_000_000);
            }
            assertThat(sim.now().minus(start)).isBetween(Duration.ofSeconds(10), Duration.ofSeconds(14));
        });
    }

    private static void sendAll(Socket socket, byte[] bytes) {
        try {
            socket.getOutputStream().write(bytes);
            socket.shutdownOutput();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /** Both what is on its way and what sets out; TCP sends nothing again. */
    @Test
    void whatIsHeldArrivesWhenItIsReleased() {
        passes(sim -> {
            Node server = echo(sim, "server");
            try (Socket socket = new Socket("server", PORT)) {
                socket.getOutputStream().write(1);
                Fault hold = sim.network().from(server).hold();
                Thread.sleep(10_000);
                socket.getOutputStream().write(2);
                assertThat(socket.getInputStream().available()).isZero();
                hold.close();
                Duration released = sim.now();
                assertThat(socket.getInputStream().readNBytes(2)).containsExactly(1, 2);
                assertThat(sim.now().minus(released)).isLessThan(Duration.ofMillis(5));
            }
        });
    }

    @Test
    void heldConnectSucceedsOnceItIsReleased() {
        passes(sim -> {
            Node server = echo(sim, "server");
            Fault hold = sim.network().to(server).hold();
            Thread.ofPlatform().start(() -> {
                pause(500);
                hold.close();
            });
            Duration start = sim.now();
            new Socket("server", PORT).close();
            assertThat(sim.now().minus(start)).isBetween(Duration.ofMillis(500), Duration.ofMillis(510));
        });
    }

    private static void pause(int millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void onlyWhatIsPickedIsStruck() {
        passes(sim -> {
            Node one = echo(sim, "one");
            echo(sim, "two");
            assertStruckOnly(sim, sim.network().port(PORT).from(one).cut(), "one");
            assertStruckOnly(sim, sim.network().to(one).cut(), "one");
            assertStruckOnly(sim, sim.network().only(packet -> packet.to().equals("one")).loss(1), "one");
            assertStruckOnly(sim, sim.network().rule(packet -> packet.from().equals("one") ? Verdict.LOSE
                    : Verdict.PASS), "one");
            assertThat(sim.network().port(PORT + 1).cut()).isNotNull();
            assertThat(answers("one")).isTrue();
        });
    }

    private static void assertStruckOnly(Sim sim, Fault fault, String node) {
        assertThat(answers(node)).isFalse();
        assertThat(answers("two")).isTrue();
        fault.close();
        assertThat(answers(node)).describedAs(node + " at " + sim.now()).isTrue();
    }

    private static boolean answers(String node) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(node, PORT), 100);
            socket.setSoTimeout(100);
            socket.getOutputStream().write(7);
            return socket.getInputStream().read() == 7;
        } catch (IOException e) {
            return false;
        }
    }

    /** A rule is asked by the thread that sends and by the network alike, and nobody else runs meanwhile. */
    @Test
    void ownRuleMayReadTheTestsState() {
        List<Integer> lengths = new ArrayList<>();
        List<Arrival> all = arrivals(network -> network.rule(packet -> {
            lengths.add(packet.length());
            return lengths.size() % 2 == 0 ? Verdict.LOSE : Verdict.delay(Duration.ofMillis(3));
        }));
        assertThat(lengths).hasSize(SENT).containsOnly(INTS * 4);
        assertThat(all).hasSize(SENT / 2).extracting(arrival -> arrival.after().toMillis()).containsOnly(3L);
    }

    @Test
    void ruleThatThrowsFailsTheRun() {
        assertThat(Worlds.run(RunOptions.of(1), sim -> {
            echo(sim, "server");
            sim.network().rule(_ -> null);
            answers("server");
            Thread.sleep(1000);
        }).failure()).get().asString()
                .contains("the packet rule threw: ", "verdict [null]: expected a Verdict, such as PASS");
    }

    @Test
    void mistakesAreNamed() {
        passes(sim -> {
            Network network = sim.network();
            assertRefused(() -> network.loss(-0.1), "loss rate [-0.1]: expected a probability from 0 to 1");
            assertRefused(() -> network.corruption(Double.NaN),
                    "corruption rate [NaN]: expected a probability from 0 to 1");
            assertRefused(() -> network.port(0), "port [0]: expected 1 to 65535");
            assertRefused(() -> network.bandwidth(0, NONE),
                    "bandwidth of [0] bytes per second with a queue of [0 ns]: expected at least 1 byte per second and a queue of at least 0 ns");
            assertRefused(() -> network.longTail(NONE, NONE),
                    "latency with a median of [0 ns] and a tail of [0 ns]: expected 0 < median <= tail");
            assertRefused(() -> network.partition(sim.nodes("n", 2), Partition.BRIDGE),
                    "partition BRIDGE of [2] nodes: expected 3 or more; add nodes or choose another Partition");
        });
        List<Node> gone = new ArrayList<>();
        passes(sim -> gone.add(sim.node("n")));
        passes(sim -> {
            sim.node("n");
            assertRefused(() -> sim.network().from(gone.getFirst()), "node [n] belongs to another simulation: create"
                    + " nodes in the test method, not in static fields");
        });
    }

    private static void assertRefused(ThrowingCallable call, String message) {
        assertThatThrownBy(call).isInstanceOf(IllegalArgumentException.class).hasMessage(message);
    }

    /** Sends datagrams over a network that takes no time but for the fault. */
    private static List<Arrival> arrivals(Function<Network, Fault> fault) {
        List<Arrival> received = new ArrayList<>();
        Duration[] sent = new Duration[SENT];
        passes(sim -> {
            sim.network().latency(NONE, NONE);
            sim.node("receiver").main(() -> receive(arrived -> {
                int number = number(arrived);
                received.add(new Arrival(number, sim.now().minus(sent[number]), isIntact(arrived)));
            })).start();
            Thread.sleep(10);
            fault.apply(sim.network());
            send(number -> sent[number] = sim.now());
            Thread.sleep(60_000);
        });
        return received;
    }

    private static void send(Consumer<Integer> before) throws IOException, InterruptedException {
        InetAddress receiver = InetAddress.getByName("receiver");
        try (DatagramSocket socket = new DatagramSocket()) {
            for (int i = 0; i < SENT; i++) {
                ByteBuffer number = ByteBuffer.allocate(INTS * 4).putInt(i).putInt(i).putInt(i).putInt(i);
                before.accept(i);
                socket.send(new DatagramPacket(number.array(), INTS * 4, receiver, PORT));
                Thread.sleep(1);
            }
        }
    }

    private static void receive(Consumer<ByteBuffer> arrived) throws IOException {
        try (DatagramSocket socket = new DatagramSocket(PORT)) {
            socket.setSoTimeout(5000);
            for (;;) {
                DatagramPacket packet = new DatagramPacket(new byte[INTS * 4], INTS * 4);
                socket.receive(packet);
                arrived.accept(ByteBuffer.wrap(packet.getData()));
            }
        } catch (SocketTimeoutException e) {
            // nothing more comes
        }
    }

    /** One of the copies of the number may be wrong, but never two. */
    private static int number(ByteBuffer datagram) {
        return datagram.getInt(datagram.getInt(0) == datagram.getInt(4) ? 0 : 8);
    }

    private static boolean isIntact(ByteBuffer datagram) {
        int first = datagram.getInt(0);
        return first == datagram.getInt(4) && first == datagram.getInt(8) && first == datagram.getInt(12);
    }

    private static Node echo(Sim sim, String name) throws InterruptedException {
        Node server = sim.node(name).main(() -> {
            try (ServerSocket listener = new ServerSocket(PORT)) {
                for (;;) {
                    Socket socket = listener.accept();
                    Thread.ofPlatform().daemon().start(() -> echo(socket));
                }
            }
        }).start();
        Thread.sleep(10);
        return server;
    }

    private static void echo(Socket socket) {
        try (socket) {
            socket.getInputStream().transferTo(socket.getOutputStream());
        } catch (IOException e) {
            // the client is gone
        }
    }

    private static void passes(SimBody body) {
        Worlds.run(RunOptions.of(UNDISTURBED), body).failure().ifPresent(e -> {
            throw new AssertionError("the run failed", e);
        });
    }
}

package dev.detsim.tests.net;

import static dev.detsim.tests.net.Channels.of;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.io.IOException;
import java.io.OutputStream;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

/**
 * What becomes of those who talk with a host that is off, cut off or back again. The messages and times are those of Linux and a
 * JVM, measured between machines on one Ethernet.
 */
class HostsTest {
    private static final int PORT = 7000;
    private static final String TIMED_OUT = "java.net.SocketException: Connection timed out";
    private static final String NO_ROUTE = "java.net.SocketException: No route to host";

    /** A server that sends back what it gets, and a connection to it. */
    private record Connection(Sim sim, Node server, Socket socket) {
        void write() throws IOException {
            socket.getOutputStream().write(7);
        }

        String read() {
            return of(() -> socket.getInputStream().read());
        }

        /** Writes after a while, so that the answer to an earlier write is there. */
        String writeLater() {
            return of(() -> {
                Thread.sleep(1000);
                write();
                return "written";
            });
        }

        /** How long a call takes. */
        Duration time(Callable<?> call) {
            Duration start = sim.now();
            of(call);
            return sim.now().minus(start);
        }
    }

    private interface Body {
        void run(Connection connection) throws Exception;
    }

    private static void connected(Body body) {
        passes(sim -> {
            Node server = sim.node("server").main(HostsTest::serve).start();
            Thread.sleep(1000);
            Socket socket = new Socket("server", PORT);
            Thread.sleep(1000);
            body.run(new Connection(sim, server, socket));
        });
    }

    private static void passes(SimBody body) {
        for (long seed : List.of(1L, 2L, 3L)) {
            Worlds.run(RunOptions.of(seed).limited(Duration.ofDays(1)), body).failure().ifPresent(e -> {
                throw new AssertionError("seed " + seed, e);
            });
        }
    }

    private static void serve() throws IOException {
        try (ServerSocket listener = new ServerSocket(PORT)) {
            while (true) {
                Socket socket = listener.accept();
                Thread.ofPlatform().daemon().start(() -> echo(socket));
            }
        }
    }

    private static void echo(Socket socket) {
        try (socket) {
            socket.getInputStream().transferTo(socket.getOutputStream());
        } catch (IOException e) {
            // the client is gone
        }
    }

    @Test
    void aHostThatIsOffIsSilentAndThenUnreachable() {
        connected(c -> {
            c.server.powerOff();
            c.write();
            assertThat(c.time(() -> {
                assertThat(c.read()).isEqualTo(NO_ROUTE);
                return 0;
            })).isBetween(Duration.ofSeconds(915), Duration.ofSeconds(950));
            assertThat(c.read()).isEqualTo("-1");
            assertThat(c.writeLater()).isEqualTo("java.net.SocketException: Broken pipe");
        });
    }

    @Test
    void aHostThatIsCutOffTimesOut() {
        connected(c -> {
            c.sim.network().partition(List.of(c.server), List.of(c.sim.node("other")));
            c.sim.network().to(c.server).cut();
            c.write();
            assertThat(c.time(() -> {
                assertThat(c.read()).isEqualTo(TIMED_OUT);
                return 0;
            })).isBetween(Duration.ofSeconds(915), Duration.ofSeconds(950));
            assertThat(c.read()).isEqualTo("-1");
        });
    }

    @Test
    void anIdleConnectionNoticesNothing() {
        connected(c -> {
            c.server.powerOff();
            c.socket.setSoTimeout((int) Duration.ofHours(5).toMillis());
            assertThat(c.read()).isEqualTo("java.net.SocketTimeoutException: Read timed out");
        });
    }

    @Test
    void aHostThatIsBackResetsWhatItDoesNotKnow() {
        connected(c -> {
            c.server.powerOff();
            c.server.start();
            Thread.sleep(1000);
            c.write();
            assertThat(c.read()).isEqualTo("java.net.SocketException: Connection reset");
            assertThat(c.writeLater()).isEqualTo("java.net.SocketException: Broken pipe");
            new Socket("server", PORT).close();
        });
    }

    @Test
    void whoOnlyWritesIsToldByWriting() {
        connected(c -> {
            c.server.powerOff();
            c.server.start();
            assertThat(List.of(c.writeLater(), c.writeLater(), c.writeLater())).containsExactly("written",
                    "java.net.SocketException: Connection reset by peer", "java.net.SocketException: Broken pipe");
        });
    }

    @Test
    void whatIsSentWhileTheHostIsOffReachesNobody() {
        connected(c -> {
            c.server.powerOff();
            c.write();
            Thread.sleep(Duration.ofSeconds(5));
            c.server.start();
            assertThat(c.time(() -> {
                assertThat(c.read()).isEqualTo("java.net.SocketException: Connection reset");
                return 0;
            })).as("the next retransmission is answered").isLessThan(Duration.ofSeconds(8));
        });
    }

    @Test
    void connectingTellsWhyItFails() {
        connected(c -> {
            Node off = c.sim.node("off").main(() -> Thread.sleep(1)).start();
            off.powerOff();
            assertConnect(c, "off", 3.0, "java.net.NoRouteToHostException: No route to host");
            assertConnect(c, "10.200.0.1", 3.0, "java.net.NoRouteToHostException: No route to host");
            assertConnect(c, "192.0.2.1", 134.7, "java.net.ConnectException: Connection timed out");
            c.sim.network().to(c.server).cut();
            assertConnect(c, "server", 134.7, "java.net.ConnectException: Connection timed out");
        });
    }

    private static void assertConnect(Connection c, String host, double seconds, String expected) {
        Duration start = c.sim.now();
        assertThat(of(() -> new Socket(host, PORT))).isEqualTo(expected);
        assertThat(c.sim.now().minus(start).toMillis() / 1000.0).isBetween(seconds, seconds + 0.1);
    }

    @Test
    void cutsEndWithTheNextRetransmission() {
        connected(c -> {
            for (int seconds : new int[] {2, 5, 10, 20}) {
                var cut = c.sim.network().to(c.server).cut();
                c.write();
                Thread.sleep(Duration.ofSeconds(seconds));
                cut.close();
                assertThat(c.time(() -> c.socket.getInputStream().read())).as("after %d s", seconds)
                        .isLessThan(Duration.ofSeconds(seconds + 1L));
            }
        });
    }

    @Test
    void killedProcessesDeliverWhatTheyWrote() {
        passes(sim -> {
            Node server = sim.node("server").main(() -> {
                try (ServerSocket listener = new ServerSocket(PORT); Socket socket = listener.accept()) {
                    OutputStream out = socket.getOutputStream();
                    out.write(new byte[50_000]);
                    Thread.sleep(Duration.ofHours(1));
                }
            }).start();
            Thread.sleep(1000);
            try (Socket socket = new Socket("server", PORT); Socket waiting = new Socket("server", PORT)) {
                Thread.sleep(1);
                server.kill();
                assertThat(socket.getInputStream().readAllBytes()).hasSize(50_000);
                assertThat(of(() -> waiting.getInputStream().read())).as("in the backlog")
                        .isEqualTo("java.net.SocketException: Connection reset");
            }
        });
    }

    @Test
    void frozenProcessesAcceptAndAcknowledge() {
        connected(c -> {
            c.server.pause();
            try (Socket second = new Socket("server", PORT)) {
                second.getOutputStream().write(new byte[60_000]);
                second.setSoTimeout(10_000);
                assertThat(of(() -> second.getInputStream().read()))
                        .isEqualTo("java.net.SocketTimeoutException: Read timed out");
                c.server.resume();
                assertThat(second.getInputStream().readNBytes(60_000)).hasSize(60_000);
            }
        });
    }

    @Test
    void datagramsToAHostThatIsOffAreLostWithoutAWord() {
        connected(c -> {
            c.server.powerOff();
            try (DatagramSocket socket = new DatagramSocket()) {
                socket.connect(InetAddress.getByName("server"), PORT);
                for (int i = 0; i < 5; i++) {
                    socket.send(new DatagramPacket(new byte[1], 1));
                    Thread.sleep(5000);
                }
            }
        });
    }
}

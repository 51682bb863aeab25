package dev.detsim.tests.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Connections that are reset while both processes live. */
class ResetTest {
    private static final int PORT = 7000;
    private static final String RESET = "java.net.SocketException: Connection reset";

    /** What a server reads of each connection, one after another: bytes, the end as -1, and errors. */
    private record Server(Node node, List<String> reads) {
        static Server start(Sim sim) throws InterruptedException {
            List<String> reads = new CopyOnWriteArrayList<>();
            Node node = sim.node("server").main(() -> {
                try (ServerSocket listener = new ServerSocket(PORT)) {
                    for (;;) {
                        Socket socket = listener.accept();
                        Thread.ofPlatform().start(() -> readAll(socket, reads));
                    }
                }
            }).start();
            Thread.sleep(100);
            return new Server(node, reads);
        }

        private static void readAll(Socket socket, List<String> reads) {
            String read;
            do {
                read = read(socket);
                reads.add(read);
            } while (read.length() == 1);
        }
    }

    private static String read(Socket socket) {
        return Channels.of(() -> socket.getInputStream().read());
    }

    private static Socket connected() throws IOException, InterruptedException {
        Socket socket = new Socket(InetAddress.getAllByName("server")[0], PORT);
        socket.getOutputStream().write(7);
        Thread.sleep(100);
        return socket;
    }

    @Test
    void bothEndsHearOfAReset() {
        passes(sim -> {
            Server server = Server.start(sim);
            Socket socket = connected();
            assertThat(sim.network().reset()).isEqualTo(2);
            assertThat(read(socket)).isEqualTo(RESET);
            Thread.sleep(100);
            assertThat(server.reads).containsExactly("7", RESET);
            assertThat(sim.network().reset()).as("no connection is left").isZero();
            connected();
            assertThat(server.reads).as("and new ones work").endsWith("7");
        });
    }

    /** As a server that keeps a session, and its lock, for a client that has long come back. */
    @Test
    void oneEndMayOnlyHearOfItWhenItSends() {
        passes(sim -> {
            Server server = Server.start(sim);
            Socket socket = connected();
            assertThat(sim.network().to(server.node).reset()).isEqualTo(1);
            Thread.sleep(Duration.ofMinutes(1));
            assertThat(server.reads).containsExactly("7", RESET);
            assertThat(socket.getInputStream().available()).isZero();
            socket.getOutputStream().write(7);
            assertThat(read(socket)).isEqualTo(RESET);
            assertThat(server.reads).hasSize(2);
        });
    }

    @Test
    void onlyPickedConnectionsAreReset() {
        passes(sim -> {
            Server server = Server.start(sim);
            Socket socket = connected();
            assertThat(sim.network().port(PORT + 1).reset()).isZero();
            assertThat(sim.network().from(sim.node("other")).reset()).isZero();
            try (ServerSocket listener = new ServerSocket(0);
                    Socket _ = new Socket(InetAddress.getLoopbackAddress(), listener.getLocalPort())) {
                assertThat(sim.network().from(server.node).port(PORT).reset()).isEqualTo(1);
            }
            assertThat(read(socket)).isEqualTo(RESET);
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

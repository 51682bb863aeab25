package dev.detsim.tests.net;

import static dev.detsim.tests.net.Channels.letItWait;

import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** Who closes a connection first keeps its port for a minute. */
class TimeWaitTwinsTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    /** A server and its only client, whose connection is over. */
    private record Closed(int serverPort, int clientPort) {
        static Closed firstBy(boolean server) throws Exception {
            // Linux may give an unbound client a port that another connection also holds.
            try (ServerSocket listener = new ServerSocket(0, 1, LOOPBACK);
                    Socket client = new Socket(LOOPBACK, listener.getLocalPort(), LOOPBACK, 0);
                    Socket accepted = listener.accept()) {
                (server ? accepted : client).close();
                letItWait();
                (server ? client : accepted).close();
                letItWait();
                return new Closed(listener.getLocalPort(), client.getLocalPort());
            }
        }
    }

    private static String listen(int port, boolean reuse) throws IOException {
        try (ServerSocket next = new ServerSocket()) {
            next.setReuseAddress(reuse);
            return Channels.of(() -> {
                next.bind(new InetSocketAddress(LOOPBACK, port));
                return "bound";
            });
        }
    }

    private static String connectFrom(int port, boolean reuse) throws IOException {
        try (ServerSocket listener = new ServerSocket(0, 1, LOOPBACK); Socket next = new Socket()) {
            next.setReuseAddress(reuse);
            return Channels.of(() -> {
                next.bind(new InetSocketAddress(LOOPBACK, port));
                next.connect(listener.getLocalSocketAddress());
                return "connected";
            });
        }
    }

    @TwinTest(seeds = 5)
    void serversThatCloseFirstNeedReuseAddress(Seen seen) throws Exception {
        int port = Closed.firstBy(true).serverPort;
        seen.answer(listen(port, false) + " " + listen(port, true));
    }

    @TwinTest(seeds = 5)
    void serversThatCloseLastDoNot(Seen seen) throws Exception {
        int port = Closed.firstBy(false).serverPort;
        seen.answer(listen(port, false) + " " + listen(port, true));
    }

    @TwinTest(seeds = 5)
    void clientsThatCloseFirstCannotHaveTheirPortAgain(Seen seen) throws Exception {
        int port = Closed.firstBy(false).clientPort;
        seen.answer(connectFrom(port, false) + " " + connectFrom(port, true));
    }

    @TwinTest(seeds = 5)
    void clientsThatCloseLastCan(Seen seen) throws Exception {
        int port = Closed.firstBy(true).clientPort;
        seen.answer(connectFrom(port, false));
    }

    /** RST ends the connection for both. */
    @TwinTest(seeds = 5)
    void resetConnectionsLeaveNothing(Seen seen) throws Exception {
        ServerSocket listener = new ServerSocket(0, 1, LOOPBACK);
        try (Socket client = new Socket(LOOPBACK, listener.getLocalPort())) {
            listener.accept().close();
            letItWait();
            client.getOutputStream().write(1);
            letItWait();
            listener.close();
            seen.answer(listen(listener.getLocalPort(), false));
        }
    }
}

package dev.detsim.tests.net;

import static dev.detsim.tests.net.Channels.bytes;
import static dev.detsim.tests.net.Channels.letItWait;
import static dev.detsim.tests.net.Channels.of;

import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;

/** Who gets FIN and who RST, and what each later call of the other side sees. */
class ConnectionTwinsTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private static String read(Socket socket) {
        return of(() -> socket.getInputStream().read());
    }

    private static String write(Socket socket) {
        return of(() -> {
            socket.getOutputStream().write(1);
            letItWait();
            return "written";
        });
    }

    private static String read(SocketChannel channel) {
        return of(() -> channel.read(ByteBuffer.allocate(1)));
    }

    private static String write(SocketChannel channel) {
        return of(() -> {
            int n = channel.write(bytes("x"));
            letItWait();
            return n;
        });
    }

    @TwinTest(seeds = 5)
    void closedWithNothingUnread(Seen seen) throws Exception {
        try (Pair pair = Pair.connected(); Channels c = Channels.connected()) {
            pair.there.close();
            c.there.close();
            letItWait();
            for (int i = 0; i < 3; i++) {
                seen.answer("read " + read(pair.here) + ", " + read(c.here));
                seen.answer("write " + write(pair.here) + ", " + write(c.here));
            }
        }
    }

    @TwinTest(seeds = 5)
    void closedWithUnreadBytes(Seen seen) throws Exception {
        try (Pair pair = Pair.connected(); Channels c = Channels.connected()) {
            pair.here.getOutputStream().write(1);
            pair.there.getOutputStream().write(2);
            c.here.write(bytes("x"));
            c.there.write(bytes("y"));
            letItWait();
            c.there.shutdownInput();
            pair.there.close();
            c.there.close();
            letItWait();
            for (int i = 0; i < 3; i++) {
                seen.answer("read " + read(pair.here) + ", " + read(c.here));
            }
            seen.answer("write " + write(pair.here) + ", " + write(c.here));
            seen.answer("read " + read(pair.here) + ", " + read(c.here));
        }
    }

    @TwinTest(seeds = 5)
    void lingerZeroAfterBytes(Seen seen) throws Exception {
        try (Pair pair = Pair.connected(); Channels c = Channels.connected()) {
            pair.there.getOutputStream().write(7);
            c.there.write(bytes("x"));
            letItWait();
            pair.there.setSoLinger(true, 0);
            pair.there.close();
            c.there.setOption(StandardSocketOptions.SO_LINGER, 0).close();
            letItWait();
            for (int i = 0; i < 3; i++) {
                seen.answer("read " + read(pair.here) + ", " + read(c.here));
            }
        }
    }

    @TwinTest(seeds = 5)
    void writesAfterAResetThatNobodyHasReported(Seen seen) throws Exception {
        try (Pair pair = Pair.connected(); Channels c = Channels.connected()) {
            pair.there.setSoLinger(true, 0);
            pair.there.close();
            c.there.setOption(StandardSocketOptions.SO_LINGER, 0).close();
            letItWait();
            seen.answer("write " + write(pair.here) + ", " + write(c.here));
            seen.answer("write " + write(pair.here) + ", " + write(c.here));
            seen.answer("read " + read(pair.here) + ", " + read(c.here));
            seen.answer("available " + of(() -> pair.here.getInputStream().available()));
        }
    }

    @TwinTest(seeds = 5)
    void clientsThatAreGoneBeforeTheyAreAccepted(Seen seen) throws Exception {
        try (ServerSocketChannel server = Channels.listening()) {
            SocketChannel client = SocketChannel.open(server.getLocalAddress());
            Object address = client.getLocalAddress();
            client.write(bytes("hi"));
            letItWait();
            client.setOption(StandardSocketOptions.SO_LINGER, 0).close();
            letItWait();
            SocketChannel accepted = server.accept();
            seen.answer(accepted.getRemoteAddress().equals(address) + " " + accepted.isBlocking());
            seen.answer(Channels.read(accepted, 2) + " " + read(accepted));
            accepted.close();
        }
    }

    @TwinTest(seeds = 5)
    void backlogsHoldOneMore(Seen seen) throws Exception {
        for (int backlog : new int[] {1, 3}) {
            try (ServerSocket server = new ServerSocket(0, backlog, LOOPBACK)) {
                int connected = 0;
                for (int i = 0; i < backlog + 2; i++) {
                    Socket client = new Socket();
                    connected += of(() -> {
                        client.connect(server.getLocalSocketAddress(), 100);
                        return "connected";
                    }).equals("connected") ? 1 : 0;
                }
                seen.answer(backlog + ": " + connected);
            }
        }
    }

    /** Within a host there is no moment at which the client is connected and the server does not know it. */
    @TwinTest(seeds = 20)
    void connectionsCanBeAcceptedAtOnce(Seen seen) throws Exception {
        try (ServerSocketChannel server = Channels.listening()) {
            server.configureBlocking(false);
            for (int i = 0; i < 5; i++) {
                try (SocketChannel _ = SocketChannel.open(server.getLocalAddress());
                        SocketChannel accepted = server.accept()) {
                    seen.answer(accepted != null);
                }
            }
        }
    }

    @TwinTest(seeds = 5)
    void strangeTargets(Seen seen) throws Exception {
        seen.answer("port 0 " + of(() -> SocketChannel.open(new InetSocketAddress(LOOPBACK, 0))));
        seen.answer("port 0 " + of(() -> new Socket(LOOPBACK, 0)));
        seen.answer("unresolved "
                + of(() -> SocketChannel.open(InetSocketAddress.createUnresolved("nowhere.invalid", 1))));
        try (ServerSocketChannel server = Channels.listening()) {
            int port = ((InetSocketAddress) server.getLocalAddress()).getPort();
            try (SocketChannel client = SocketChannel.open(new InetSocketAddress("0.0.0.0", port))) {
                seen.answer("wildcard " + client.getRemoteAddress().equals(server.getLocalAddress()));
            }
        }
        try (SocketChannel self = SocketChannel.open().bind(new InetSocketAddress(LOOPBACK, 0))) {
            self.connect(self.getLocalAddress());
            self.write(bytes("to myself"));
            seen.answer(Channels.read(self, 9) + " " + self.getLocalAddress().equals(self.getRemoteAddress()));
        }
    }

    @TwinTest(seeds = 5)
    void whoMayListenBesideWhom(Seen seen) throws Exception {
        InetAddress second = InetAddress.ofLiteral("127.0.0.2");
        try (ServerSocket specific = new ServerSocket(0, 1, LOOPBACK)) {
            int port = specific.getLocalPort();
            seen.answer("wildcard " + of(() -> new ServerSocket(port)));
            seen.answer("same " + of(() -> new ServerSocket(port, 1, LOOPBACK)));
            try (ServerSocket other = new ServerSocket(port, 1, second)) {
                seen.answer("other address " + (other.getLocalPort() == port));
            }
        }
        seen.answer("no interface " + of(() -> new ServerSocket(0, 1, InetAddress.ofLiteral("192.0.2.1"))));
    }

    @TwinTest(seeds = 5)
    void openConnectionsHinderListenersWithoutReuse(Seen seen) throws Exception {
        ServerSocket old = new ServerSocket(0, 1, LOOPBACK);
        int port = old.getLocalPort();
        try (Socket client = new Socket(LOOPBACK, port); Socket accepted = old.accept()) {
            old.close();
            for (boolean reuse : new boolean[] {false, true}) {
                try (ServerSocket next = new ServerSocket()) {
                    next.setReuseAddress(reuse);
                    seen.answer(reuse + " " + of(() -> {
                        next.bind(new InetSocketAddress(LOOPBACK, port));
                        return "bound";
                    }));
                }
            }
            seen.answer(client.isConnected() && accepted.isConnected());
        }
    }

    @TwinTest(seeds = 5)
    void shutInputIsNotTold(Seen seen) throws Exception {
        try (Channels c = Channels.connected()) {
            c.there.shutdownInput();
            c.here.configureBlocking(false);
            seen.answer(Channels.fill(c.here) > 0);
            seen.answer(read(c.here));
        }
    }

    @TwinTest(seeds = 5)
    void acceptedConnectionsInheritTheReceiveBuffer(Seen seen) throws Exception {
        try (ServerSocketChannel server = ServerSocketChannel.open()) {
            server.setOption(StandardSocketOptions.SO_RCVBUF, 20_000).bind(new InetSocketAddress(LOOPBACK, 0));
            try (SocketChannel client = SocketChannel.open(server.getLocalAddress());
                    SocketChannel accepted = server.accept()) {
                seen.answer(accepted.getOption(StandardSocketOptions.SO_RCVBUF) + " " + client.isConnected());
            }
        }
    }

    @TwinTest(seeds = 5)
    void socketsAfterTheirEnd(Seen seen) throws Exception {
        Socket refused = new Socket();
        seen.answer(of(() -> {
            refused.connect(Channels.deserted());
            return "connected";
        }));
        seen.answer(refused.isClosed() + " " + of(() -> refused.getInputStream()));
        try (Pair pair = Pair.connected()) {
            InputStream in = pair.here.getInputStream();
            Object remote = pair.here.getRemoteSocketAddress();
            int port = pair.here.getLocalPort();
            pair.here.close();
            seen.answer(of(in::read) + " " + of(in::available));
            seen.answer(pair.here.isConnected() + " " + pair.here.isBound() + " " + pair.here.isClosed());
            seen.answer(remote.equals(pair.here.getRemoteSocketAddress()) + " " + pair.here.getLocalAddress() + " "
                    + (port == pair.here.getLocalPort()));
        }
    }

    @TwinTest(seeds = 5)
    void timeOutsLeaveSocketsUsable(Seen seen) throws Exception {
        try (Pair pair = Pair.connected(); ServerSocket server = Pair.listening()) {
            pair.here.setSoTimeout(20);
            seen.answer(read(pair.here));
            pair.there.getOutputStream().write(7);
            seen.answer(read(pair.here));
            seen.answer(of(() -> pair.here.getInputStream().readNBytes(2)));
            server.setSoTimeout(20);
            seen.answer(of(server::accept));
            try (Socket client = new Socket(LOOPBACK, server.getLocalPort()); Socket accepted = server.accept()) {
                seen.answer(client.isConnected() && accepted.isConnected());
            }
        }
    }

    @TwinTest(seeds = 5)
    void urgentDataIsDroppedUnlessWanted(Seen seen) throws Exception {
        for (boolean inline : new boolean[] {false, true}) {
            try (Pair pair = Pair.connected()) {
                pair.there.setOOBInline(inline);
                pair.here.sendUrgentData(9);
                pair.here.getOutputStream().write(1);
                pair.here.close();
                seen.answer(inline + " " + pair.there.getInputStream().readAllBytes().length);
            } catch (IOException e) {
                seen.answer(e);
            }
        }
    }
}

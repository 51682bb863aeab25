package dev.detsim.tests.net;

import static dev.detsim.tests.net.Channels.bytes;
import static dev.detsim.tests.net.Channels.of;
import static dev.detsim.tests.net.Channels.read;

import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;

/** What {@code SocketChannel} and {@code ServerSocketChannel} do without a selector. */
class SocketChannelTwinsTest {
    @TwinTest
    void bytesGoBothWays(Seen seen) throws Exception {
        try (Channels c = Channels.connected()) {
            seen.answer(c.here.write(bytes("ping")));
            seen.answer(read(c.there, 4));
            seen.answer(c.there.write(new ByteBuffer[] {bytes("po"), bytes("ng")}));
            seen.answer(read(c.here, 4));
        }
    }

    @TwinTest
    void directBuffersCarryTheSame(Seen seen) throws Exception {
        try (Channels c = Channels.connected()) {
            ByteBuffer out = ByteBuffer.allocateDirect(200_000);
            for (int i = 0; out.hasRemaining(); i++) {
                out.put((byte) i);
            }
            Other writer = Other.does(() -> c.here.write(out.flip()));
            ByteBuffer in = ByteBuffer.allocateDirect(200_000);
            while (in.hasRemaining()) {
                c.there.read(in);
            }
            writer.join();
            seen.answer(in.flip().equals(out.flip()));
        }
    }

    @TwinTest
    void endIsReadForEver(Seen seen) throws Exception {
        try (Channels c = Channels.connected()) {
            c.here.write(bytes("x"));
            c.here.shutdownOutput();
            seen.answer(read(c.there, 5));
            seen.answer(c.there.read(ByteBuffer.allocate(1)));
            seen.answer(c.there.read(ByteBuffer.allocate(1)));
            seen.answer(of(() -> c.there.read(ByteBuffer.allocate(0))));
            seen.answer(of(() -> c.here.write(bytes("y"))));
        }
    }

    @TwinTest
    void nobodyListensThere(Seen seen) throws Exception {
        SocketChannel client = SocketChannel.open();
        seen.answer(of(() -> client.connect(Channels.deserted())));
        seen.answer(client.isOpen());
        seen.answer(of(() -> client.write(bytes("x"))));
    }

    @TwinTest
    void emptyHandsInNonBlockingMode(Seen seen) throws Exception {
        try (Channels c = Channels.connected(); ServerSocketChannel server = Channels.listening()) {
            c.here.configureBlocking(false);
            seen.answer(c.here.read(ByteBuffer.allocate(1)));
            server.configureBlocking(false);
            seen.answer(server.accept());
        }
    }

    @TwinTest
    void unreadBytesAtCloseResetThePeer(Seen seen) throws Exception {
        Channels c = Channels.connected();
        c.there.write(bytes("answer"));
        c.here.write(bytes("x"));
        read(c.there, 1);
        c.here.write(bytes("unread"));
        while (c.there.socket().getInputStream().available() < 6) {
            Thread.sleep(1);
        }
        c.there.close();
        seen.answer(read(c.here, 6));
        seen.answer(of(() -> c.here.read(ByteBuffer.allocate(1))));
        seen.answer(of(() -> c.here.read(ByteBuffer.allocate(1))));
        seen.answer(of(() -> c.here.write(bytes("x"))));
        c.here.close();
    }

    @TwinTest
    void lingerZeroResetsThePeer(Seen seen) throws Exception {
        Channels c = Channels.connected();
        c.here.setOption(StandardSocketOptions.SO_LINGER, 0);
        c.here.close();
        seen.answer(of(() -> c.there.read(ByteBuffer.allocate(1))));
        seen.answer(of(() -> c.there.write(bytes("x"))));
        seen.answer(of(() -> c.there.read(ByteBuffer.allocate(0))));
        c.there.close();
    }

    @TwinTest
    void closeWakesAReader(Seen seen) throws Exception {
        try (Channels c = Channels.connected()) {
            Other reader = Other.does(() -> c.here.read(ByteBuffer.allocate(1)));
            Channels.letItWait();
            c.here.close();
            seen.answer(reader.failure());
            seen.answer(c.there.read(ByteBuffer.allocate(1)));
        }
    }

    @TwinTest
    void closeWakesAWriterWhichTellsWhatItWrote(Seen seen) throws Exception {
        try (Channels c = Channels.connected()) {
            Other writer = Other.does(() -> seen.answer(c.here.write(ByteBuffer.allocate(64 << 20)) > 0));
            while (c.there.socket().getInputStream().available() == 0) {
                Thread.sleep(1);
            }
            Channels.letItWait();
            c.here.close();
            writer.join();
        }
    }

    @TwinTest
    void closeWakesAnAcceptor(Seen seen) throws Exception {
        ServerSocketChannel server = Channels.listening();
        Other acceptor = Other.does(server::accept);
        Channels.letItWait();
        server.close();
        seen.answer(acceptor.failure());
    }

    @TwinTest
    void interruptClosesTheChannel(Seen seen) throws Exception {
        for (Thread.Builder kind : new Thread.Builder[] {Thread.ofPlatform(), Thread.ofVirtual()}) {
            try (Channels c = Channels.connected()) {
                Other reader = Other.does(kind, () -> {
                    seen.answer(of(() -> c.here.read(ByteBuffer.allocate(1))));
                    seen.answer(Thread.interrupted());
                });
                Channels.letItWait();
                reader.interrupt();
                reader.join();
                seen.answer(c.here.isOpen());
                seen.answer(c.there.read(ByteBuffer.allocate(1)));
            }
        }
    }

    @TwinTest
    void halvesThatAreShut(Seen seen) throws Exception {
        try (Channels c = Channels.connected()) {
            c.there.write(bytes("x"));
            c.here.shutdownInput();
            seen.answer(c.here.read(ByteBuffer.allocate(1)));
            c.here.shutdownOutput();
            seen.answer(of(() -> c.here.write(bytes("x"))));
            seen.answer(of(() -> c.here.write(bytes(""))));
            seen.answer(c.here.shutdownOutput() == c.here);
            seen.answer(of(() -> c.here.socket().getOutputStream()));
        }
    }

    @TwinTest
    void shutdownInputWakesAReader(Seen seen) throws Exception {
        for (Thread.Builder kind : new Thread.Builder[] {Thread.ofPlatform(), Thread.ofVirtual()}) {
            try (Channels c = Channels.connected()) {
                Other reader = Other.does(kind, () -> seen.answer(c.here.read(ByteBuffer.allocate(1))));
                Channels.letItWait();
                c.here.shutdownInput();
                reader.join();
            }
        }
    }

    @TwinTest
    void addressesAreTold(Seen seen) throws Exception {
        try (ServerSocketChannel server = ServerSocketChannel.open(); SocketChannel client = SocketChannel.open()) {
            seen.answer(server.getLocalAddress());
            seen.answer(client.getLocalAddress());
            server.bind(null);
            int port = ((InetSocketAddress) server.getLocalAddress()).getPort();
            seen.answer(server.getLocalAddress().toString().replace("" + port, "P"));
            client.connect(new InetSocketAddress("127.0.0.1", port));
            SocketChannel accepted = server.accept();
            seen.answer(accepted.getRemoteAddress().equals(client.getLocalAddress()));
            seen.answer(accepted.getLocalAddress().toString().replace("" + port, "P"));
            seen.answer(client.getRemoteAddress().toString().replace("" + port, "P"));
            accepted.close();
            seen.answer(of(accepted::getRemoteAddress));
            seen.answer(of(() -> server.bind(null)));
            seen.answer(of(() -> ServerSocketChannel.open().bind(new InetSocketAddress("127.0.0.1", port))));
        }
    }

    @TwinTest
    void statesOfConnecting(Seen seen) throws Exception {
        try (ServerSocketChannel server = Channels.listening(); SocketChannel client = SocketChannel.open()) {
            seen.answer(of(() -> client.read(ByteBuffer.allocate(1))));
            seen.answer(of(client::finishConnect));
            client.configureBlocking(false);
            seen.answer(client.connect(server.getLocalAddress()));
            seen.answer(client.isConnectionPending());
            seen.answer(of(() -> client.write(bytes("x"))));
            seen.answer(of(() -> client.connect(server.getLocalAddress())));
            while (!client.finishConnect()) {
                Thread.sleep(1);
            }
            seen.answer(client.isConnected());
            seen.answer(client.finishConnect());
            seen.answer(of(() -> client.connect(server.getLocalAddress())));
        }
    }

    @TwinTest
    void refusalIsToldByFinishConnect(Seen seen) throws Exception {
        try (SocketChannel client = SocketChannel.open()) {
            client.configureBlocking(false);
            seen.answer(client.connect(Channels.deserted()));
            seen.answer(of(() -> {
                while (!client.finishConnect()) {
                    Thread.sleep(1);
                }
                return "connected";
            }));
            seen.answer(client.isOpen());
            seen.answer(of(client::finishConnect));
        }
    }

    @TwinTest
    void adaptorsReadWithTimeOuts(Seen seen) throws Exception {
        try (Channels c = Channels.connected(); ServerSocketChannel server = Channels.listening()) {
            c.here.socket().setSoTimeout(30);
            seen.answer(of(() -> c.here.socket().getInputStream().read()));
            c.there.socket().getOutputStream().write(7);
            seen.answer(c.here.socket().getInputStream().read());
            server.socket().setSoTimeout(30);
            seen.answer(of(() -> server.socket().accept()));
            c.here.configureBlocking(false);
            seen.answer(of(() -> c.here.socket().getInputStream().read()));
            seen.answer(of(() -> c.here.socket().getInputStream().available()));
        }
    }

    @TwinTest
    void optionsAreKept(Seen seen) throws Exception {
        try (Channels c = Channels.connected()) {
            seen.answer(c.here.supportedOptions().size());
            c.here.setOption(StandardSocketOptions.TCP_NODELAY, true).setOption(StandardSocketOptions.SO_LINGER, 5)
                    .setOption(StandardSocketOptions.SO_KEEPALIVE, true);
            seen.answer(c.here.getOption(StandardSocketOptions.TCP_NODELAY));
            seen.answer(c.here.getOption(StandardSocketOptions.SO_LINGER));
            seen.answer(c.here.getOption(StandardSocketOptions.SO_KEEPALIVE));
            seen.answer(c.there.getOption(StandardSocketOptions.SO_LINGER));
            seen.answer(c.here.socket().getOOBInline());
            seen.answer(of(() -> c.here.setOption(StandardSocketOptions.IP_MULTICAST_TTL, 1)));
            seen.answer(of(() -> c.here.setOption(StandardSocketOptions.SO_SNDBUF, -1)));
        }
    }
}

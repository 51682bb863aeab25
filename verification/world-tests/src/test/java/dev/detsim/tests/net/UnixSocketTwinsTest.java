package dev.detsim.tests.net;

import static dev.detsim.tests.net.Channels.bytes;
import static dev.detsim.tests.net.Channels.of;
import static dev.detsim.tests.net.Channels.read;

import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/** What channels of Unix domain sockets do. */
class UnixSocketTwinsTest {
    /** A name that nobody has, in a directory of its own. */
    private static UnixDomainSocketAddress name() throws IOException {
        return UnixDomainSocketAddress.of(Files.createTempDirectory("twin").resolve("s"));
    }

    private static ServerSocketChannel listening(UnixDomainSocketAddress name, int backlog) throws IOException {
        return ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(name, backlog);
    }

    private static SocketChannel client() throws IOException {
        return SocketChannel.open(StandardProtocolFamily.UNIX);
    }

    @TwinTest
    void bytesGoBothWays(Seen seen) throws Exception {
        UnixDomainSocketAddress name = name();
        try (ServerSocketChannel server = listening(name, 5);
                SocketChannel here = SocketChannel.open(name);
                SocketChannel there = server.accept()) {
            seen.answer(here.write(bytes("ping")));
            seen.answer(read(there, 4));
            there.write(bytes("pong"));
            there.shutdownOutput();
            seen.answer(read(here, 9));
            seen.answer(here.getRemoteAddress().equals(name) + " " + there.getLocalAddress().equals(name));
            seen.answer(here.getLocalAddress() + "|" + there.getRemoteAddress());
            seen.answer(of(here::socket));
        }
        Files.delete(name.getPath());
    }

    @TwinTest
    void namesAreFiles(Seen seen) throws Exception {
        UnixDomainSocketAddress name = name();
        seen.answer(of(() -> SocketChannel.open(name)).replace(name.toString(), "NAME"));
        ServerSocketChannel old = listening(name, 5);
        seen.answer(Files.exists(name.getPath()));
        SocketChannel client = SocketChannel.open(name);
        old.close();
        seen.answer(of(() -> SocketChannel.open(name)));
        seen.answer(of(() -> listening(name, 5)));
        Files.delete(name.getPath());
        try (ServerSocketChannel anew = listening(name, 5); SocketChannel second = SocketChannel.open(name)) {
            seen.answer(second.isConnected() && anew.isOpen());
        }
        client.close();
        Files.delete(name.getPath());
    }

    @TwinTest
    void pathsHaveALimit(Seen seen) throws Exception {
        Path folder = Files.createTempDirectory("twin");
        for (int length : new int[] {106, 107}) {
            Path path = folder.resolve("x".repeat(length - folder.toString().length() - 1));
            seen.answer(of(() -> {
                listening(UnixDomainSocketAddress.of(path), 1).close();
                return "bound";
            }));
            Files.deleteIfExists(path);
        }
    }

    @TwinTest
    void aFullBacklogIsToldAtOnce(Seen seen) throws Exception {
        UnixDomainSocketAddress name = name();
        try (ServerSocketChannel server = listening(name, 1)) {
            for (int i = 0; i < 3; i++) {
                SocketChannel client = client();
                client.configureBlocking(false);
                seen.answer(of(() -> client.connect(name)));
                seen.answer(client.isOpen());
            }
            Other waiting = Other.does(() -> SocketChannel.open(name).close());
            Channels.letItWait();
            server.accept();
            waiting.join();
        }
        Files.delete(name.getPath());
    }

    @TwinTest
    void aClosedPeerIsFoundAtOnce(Seen seen) throws Exception {
        UnixDomainSocketAddress name = name();
        try (ServerSocketChannel server = listening(name, 5)) {
            SocketChannel here = SocketChannel.open(name);
            server.accept().close();
            seen.answer(of(() -> here.write(bytes("x"))));
            seen.answer(here.read(ByteBuffer.allocate(1)));
            SocketChannel second = SocketChannel.open(name);
            SocketChannel there = server.accept();
            second.write(bytes("unread"));
            there.write(bytes("answer"));
            there.close();
            seen.answer(read(second, 6));
            seen.answer(of(() -> second.read(ByteBuffer.allocate(1))));
            here.close();
            second.close();
        }
        Files.delete(name.getPath());
    }

    @TwinTest
    void selectorsWatchThem(Seen seen) throws Exception {
        UnixDomainSocketAddress name = name();
        try (Selector selector = Selector.open(); ServerSocketChannel server = listening(name, 5)) {
            server.configureBlocking(false);
            SelectionKey accept = server.register(selector, SelectionKey.OP_ACCEPT);
            seen.answer(selector.selectNow());
            SocketChannel here = SocketChannel.open(name);
            seen.answer(selector.select() + " " + accept.readyOps());
            SocketChannel there = server.accept();
            there.configureBlocking(false);
            SelectionKey key = there.register(selector, SelectionKey.OP_READ);
            selector.selectedKeys().clear();
            seen.answer(selector.selectNow());
            here.write(bytes("x"));
            seen.answer(selector.select() + " " + key.readyOps());
            there.close();
            here.close();
        }
        Files.delete(name.getPath());
    }

    @TwinTest
    void listenersGetANameIfTheyHaveNone(Seen seen) throws Exception {
        try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(null)) {
            Path path = ((UnixDomainSocketAddress) server.getLocalAddress()).getPath();
            seen.answer(path.getFileName().toString().replaceAll("\\d+", "N") + " " + Files.exists(path));
            Files.delete(path);
        }
    }
}

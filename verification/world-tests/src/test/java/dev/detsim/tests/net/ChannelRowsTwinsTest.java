package dev.detsim.tests.net;

import static dev.detsim.tests.net.Channels.bytes;
import static dev.detsim.tests.net.Channels.letItWait;
import static dev.detsim.tests.net.Channels.of;

import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.Pipe;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;

/** Corners of channels and selectors that programs depend on. */
class ChannelRowsTwinsTest {
    @TwinTest(seeds = 5)
    void emptyBuffers(Seen seen) throws Exception {
        try (Channels c = Channels.connected()) {
            ByteBuffer none = ByteBuffer.allocate(0);
            seen.answer(c.here.read(none) + " " + c.here.write(none));
            c.there.close();
            letItWait();
            seen.answer(c.here.read(none) + " " + c.here.write(none));
        }
    }

    @TwinTest(seeds = 5)
    void interruptsThatCameBefore(Seen seen) throws Exception {
        try (Channels c = Channels.connected(); Channels d = Channels.connected()) {
            Other.does(() -> {
                Thread.currentThread().interrupt();
                d.here.configureBlocking(false);
                seen.answer("non-blocking " + of(() -> d.here.read(ByteBuffer.allocate(1))));
                seen.answer("blocking " + of(() -> c.here.read(ByteBuffer.allocate(1))));
                seen.answer(Thread.currentThread().isInterrupted() + " " + c.here.isOpen() + " " + d.here.isOpen());
            }).join();
        }
    }

    @TwinTest(seeds = 3)
    void writesOfVirtualThreadsMayBePartial(Seen seen) throws Exception {
        int size = 64 << 20;
        try (Channels c = Channels.connected()) {
            // Whoever read meanwhile could make room for all of it.
            Other.does(Thread.ofVirtual(), () -> seen.answer(c.here.write(ByteBuffer.allocate(size)) < size)).join();
        }
        try (Channels c = Channels.connected()) {
            Other reader = Other.does(() -> {
                ByteBuffer buffer = ByteBuffer.allocate(1 << 20);
                while (c.there.read(buffer.clear()) >= 0) {
                    // until the end
                }
            });
            seen.answer(c.here.write(ByteBuffer.allocate(size)) == size);
            c.here.shutdownOutput();
            reader.join();
        }
    }

    @TwinTest(seeds = 5)
    void sizesOfBuffersHaveLimits(Seen seen) throws Exception {
        try (SocketChannel channel = SocketChannel.open()) {
            for (int size : new int[] {1, 5_000, 100_000}) {
                channel.setOption(StandardSocketOptions.SO_RCVBUF, size).setOption(StandardSocketOptions.SO_SNDBUF,
                        size);
                seen.answer(channel.getOption(StandardSocketOptions.SO_RCVBUF) + " "
                        + channel.getOption(StandardSocketOptions.SO_SNDBUF));
            }
        }
    }

    @TwinTest(seeds = 5)
    void registeredChannelsKeepTheirPorts(Seen seen) throws Exception {
        InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (Selector selector = Selector.open()) {
            ServerSocketChannel server = ServerSocketChannel.open().bind(any);
            DatagramChannel datagrams = DatagramChannel.open().bind(any);
            InetSocketAddress listening = (InetSocketAddress) server.getLocalAddress();
            InetSocketAddress receiving = (InetSocketAddress) datagrams.getLocalAddress();
            server.configureBlocking(false);
            datagrams.configureBlocking(false);
            server.register(selector, SelectionKey.OP_ACCEPT);
            datagrams.register(selector, SelectionKey.OP_READ);
            selector.selectNow();
            server.close();
            datagrams.close();
            for (int i = 0; i < 2; i++) {
                seen.answer("listen " + of(() -> {
                    ServerSocketChannel.open().bind(listening).close();
                    return "bound";
                }));
                seen.answer("receive " + of(() -> {
                    DatagramChannel.open().bind(receiving).close();
                    return "bound";
                }));
                selector.selectNow();
            }
        }
    }

    @TwinTest(seeds = 5)
    void lingerZeroOfARegisteredChannelWaitsForTheSelector(Seen seen) throws Exception {
        try (Selector selector = Selector.open(); Channels c = Channels.connected()) {
            c.here.configureBlocking(false);
            c.here.register(selector, SelectionKey.OP_READ);
            selector.selectNow();
            c.here.setOption(StandardSocketOptions.SO_LINGER, 0).close();
            letItWait();
            c.there.configureBlocking(false);
            seen.answer(of(() -> c.there.read(ByteBuffer.allocate(1))));
            selector.selectNow();
            letItWait();
            seen.answer(of(() -> c.there.read(ByteBuffer.allocate(1))));
        }
    }

    @TwinTest(seeds = 5)
    void pendingConnectsThatAskForOtherThings(Seen seen) throws Exception {
        for (int interest : new int[] {SelectionKey.OP_READ, SelectionKey.OP_WRITE}) {
            try (Selector selector = Selector.open();
                    ServerSocketChannel server = Channels.listening();
                    SocketChannel client = SocketChannel.open()) {
                client.configureBlocking(false);
                client.connect(server.getLocalAddress());
                letItWait();
                SelectionKey key = client.register(selector, interest);
                seen.answer(selector.select(100) + " " + key.readyOps());
                seen.answer(client.finishConnect());
                seen.answer(selector.selectNow() + " " + key.readyOps());
            }
        }
    }

    @TwinTest(seeds = 5)
    void oldBitsStayWhileAKeyIsSelected(Seen seen) throws Exception {
        try (Selector selector = Selector.open(); Channels c = Channels.connected()) {
            c.here.configureBlocking(false);
            SelectionKey key = c.here.register(selector, SelectionKey.OP_WRITE);
            seen.answer(selector.select() + " " + key.readyOps());
            key.interestOps(SelectionKey.OP_READ);
            c.there.write(bytes("x"));
            letItWait();
            seen.answer(selector.select() + " " + key.readyOps());
            seen.answer(selector.select() + " " + key.readyOps());
            seen.answer(selector.selectedKeys().size());
        }
    }

    @TwinTest(seeds = 5)
    void interruptedSelectsReturnAtOnce(Seen seen) throws Exception {
        try (Selector selector = Selector.open(); Channels c = Channels.connected()) {
            c.here.configureBlocking(false);
            c.here.register(selector, SelectionKey.OP_READ);
            Other.does(() -> {
                Thread.currentThread().interrupt();
                seen.answer(selector.select() + " " + selector.select());
                seen.answer(Thread.interrupted() + " " + selector.isOpen());
            }).join();
        }
    }

    @TwinTest(seeds = 5)
    void consumersThatThrowLoseNothing(Seen seen) throws Exception {
        try (Selector selector = Selector.open();
                Channels c = Channels.connected();
                Channels d = Channels.connected()) {
            for (SocketChannel channel : List.of(c.here, d.here)) {
                channel.configureBlocking(false);
                channel.register(selector, SelectionKey.OP_WRITE);
            }
            seen.answer(of(() -> selector.select(_ -> {
                throw new IllegalArgumentException("first");
            })));
            List<Integer> ready = new ArrayList<>();
            seen.answer(selector.select(key -> ready.add(key.readyOps())) + " " + ready);
            seen.answer(of(() -> selector.select(_ -> {
                try {
                    close(selector);
                } catch (IOException e) {
                    throw new AssertionError(e);
                }
            })));
        }
    }

    private static void close(Selector selector) throws IOException {
        selector.close();
    }

    @TwinTest(seeds = 5)
    void whatAClosedSelectorAndItsKeysAllow(Seen seen) throws Exception {
        try (Channels c = Channels.connected()) {
            Selector selector = Selector.open();
            c.here.configureBlocking(false);
            SelectionKey key = c.here.register(selector, SelectionKey.OP_READ);
            selector.close();
            key.cancel();
            seen.answer(of(selector::selectNow));
            seen.answer(of(selector::selectedKeys));
            seen.answer(of(() -> c.here.register(selector, SelectionKey.OP_READ)));
            seen.answer(of(key::interestOps));
            seen.answer(c.here.isOpen() + " " + c.here.isRegistered() + " " + (c.here.keyFor(selector) == null));
        }
    }

    @TwinTest(seeds = 5)
    void twoThreadsSelectOneAfterTheOther(Seen seen) throws Exception {
        try (Selector selector = Selector.open()) {
            Other one = Other.does(() -> seen.answer(selector.select()));
            Other two = Other.does(() -> seen.answer(selector.select()));
            letItWait();
            selector.wakeup();
            letItWait();
            selector.wakeup();
            one.join();
            two.join();
        }
    }

    @TwinTest(seeds = 2)
    void manyKeysComeInSeveralCalls(Seen seen) throws Exception {
        List<Pipe> pipes = new ArrayList<>();
        try (Selector selector = Selector.open()) {
            for (int i = 0; i < 1100; i++) {
                Pipe pipe = Pipe.open();
                pipes.add(pipe);
                pipe.sink().configureBlocking(false);
                pipe.sink().register(selector, SelectionKey.OP_WRITE);
            }
            seen.answer(selector.select() + " " + selector.select());
        }
        for (Pipe pipe : pipes) {
            pipe.sink().close();
            pipe.source().close();
        }
    }
}

package dev.detsim.tests.net;

import static dev.detsim.tests.net.Channels.bytes;
import static dev.detsim.tests.net.Channels.letItWait;
import static dev.detsim.tests.net.Channels.of;

import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousChannelGroup;
import java.nio.channels.AsynchronousServerSocketChannel;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.CompletionHandler;
import java.nio.channels.FileChannel;
import java.nio.channels.Pipe;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** What happens where two features of sockets meet. */
class CornersTwinsTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private static String read(SocketChannel channel) {
        return of(() -> channel.read(ByteBuffer.allocate(8)));
    }

    /** Which of the operations a key is ready for, after a select that finds something or gives up. */
    private static String ready(Selector selector, SelectionKey key) {
        return of(() -> {
            selector.selectedKeys().clear();
            int n = selector.select(200);
            return n + " ready " + (n > 0 ? key.readyOps() : "");
        });
    }

    @TwinTest(seeds = 5)
    void aHalfThatIsClosedLeavesTheOther(Seen seen) throws Exception {
        try (Pair pair = Pair.connected()) {
            pair.here.shutdownOutput();
            letItWait();
            seen.answer(pair.there.getInputStream().read() + " " + pair.there.isInputShutdown());
            pair.there.getOutputStream().write(new byte[] {1, 2, 3});
            pair.there.shutdownOutput();
            seen.answer(pair.here.getInputStream().readAllBytes().length);
            seen.answer(of(pair.here::getOutputStream));
            seen.answer(of(() -> {
                pair.here.shutdownInput();
                return pair.here.isInputShutdown() + " " + pair.here.isClosed();
            }));
            seen.answer(of(pair.here::getInputStream));
            pair.here.close();
            seen.answer(of(() -> {
                pair.here.shutdownOutput();
                return "shut";
            }));
        }
    }

    @TwinTest(seeds = 5)
    void streamsOutliveTheHalfThatWasShut(Seen seen) throws Exception {
        try (Pair pair = Pair.connected()) {
            InputStream in = pair.here.getInputStream();
            OutputStream out = pair.here.getOutputStream();
            pair.there.getOutputStream().write(1);
            letItWait();
            pair.here.shutdownInput();
            pair.here.shutdownOutput();
            seen.answer(of(in::read) + " " + of(in::available));
            seen.answer(of(() -> {
                out.write(1);
                return "written";
            }));
            seen.answer(of(() -> in.skip(1)) + " " + of(() -> in.read(new byte[0])));
        }
    }

    @TwinTest(seeds = 5)
    void closingAStreamClosesTheSocket(Seen seen) throws Exception {
        try (Pair pair = Pair.connected()) {
            pair.here.getInputStream().close();
            seen.answer(pair.here.isClosed() + " " + of(pair.here::getOutputStream));
            letItWait();
            seen.answer(pair.there.getInputStream().read());
        }
    }

    /** With a linger time, close waits until all is acknowledged. */
    @TwinTest(seeds = 5)
    void lingeringClosesDeliver(Seen seen) throws Exception {
        try (Pair pair = Pair.connected()) {
            pair.here.setSoLinger(true, 5);
            pair.here.getOutputStream().write(new byte[1000]);
            pair.here.close();
            seen.answer(pair.there.getInputStream().readAllBytes().length);
        }
        try (Socket socket = new Socket()) {
            seen.answer(socket.getSoLinger());
            socket.setSoLinger(true, 70_000);
            seen.answer(socket.getSoLinger());
            socket.setSoLinger(false, 3);
            seen.answer(socket.getSoLinger());
            seen.answer(of(() -> {
                socket.setSoLinger(true, -1);
                return "set";
            }));
        }
    }

    @TwinTest(seeds = 5)
    void lingerZeroAfterTheOutputWasShut(Seen seen) throws Exception {
        try (Channels c = Channels.connected()) {
            c.here.write(bytes("abc"));
            c.here.shutdownOutput();
            c.here.setOption(StandardSocketOptions.SO_LINGER, 0);
            letItWait();
            c.here.close();
            letItWait();
            seen.answer(read(c.there) + ", " + read(c.there) + ", " + read(c.there));
            seen.answer(of(() -> c.there.write(bytes("x"))));
        }
    }

    @TwinTest(seeds = 5)
    void smallWritesWithAndWithoutDelay(Seen seen) throws Exception {
        try (Channels c = Channels.connected()) {
            seen.answer(c.here.getOption(StandardSocketOptions.TCP_NODELAY));
            for (boolean noDelay : new boolean[] {true, false}) {
                c.here.setOption(StandardSocketOptions.TCP_NODELAY, noDelay);
                for (int i = 0; i < 5; i++) {
                    c.here.write(bytes("ab"));
                }
                seen.answer(noDelay + " " + Channels.read(c.there, 10));
            }
        }
    }

    @TwinTest(seeds = 5)
    void urgentBytesBetweenOthers(Seen seen) throws Exception {
        try (Pair pair = Pair.connected()) {
            pair.there.setOOBInline(true);
            pair.here.getOutputStream().write(1);
            pair.here.sendUrgentData(0x1FF);
            pair.here.getOutputStream().write(3);
            pair.here.shutdownOutput();
            byte[] all = pair.there.getInputStream().readAllBytes();
            seen.answer(all.length + ": " + all[0] + " " + all[1] + " " + all[2]);
            seen.answer(of(() -> {
                pair.here.sendUrgentData(1);
                return "sent";
            }));
        }
        try (ServerSocketChannel listener = Channels.listening();
                SocketChannel here = SocketChannel.open(listener.getLocalAddress());
                SocketChannel there = listener.accept();
                Selector selector = Selector.open()) {
            there.configureBlocking(false);
            SelectionKey key = there.register(selector, SelectionKey.OP_READ);
            here.socket().sendUrgentData(7);
            seen.answer(ready(selector, key) + " " + read(there));
        }
    }

    @TwinTest(seeds = 5)
    void pipesWithSeveralBuffersAndSelectors(Seen seen) throws Exception {
        Pipe pipe = Pipe.open();
        Pipe.SinkChannel sink = pipe.sink();
        try (Pipe.SourceChannel source = pipe.source(); Selector selector = Selector.open()) {
            source.configureBlocking(false);
            SelectionKey key = source.register(selector, SelectionKey.OP_READ);
            seen.answer(source.read(ByteBuffer.allocate(1)) + " " + ready(selector, key));
            seen.answer(sink.write(new ByteBuffer[] {bytes("ab"), bytes(""), bytes("c")}));
            ByteBuffer[] to = {ByteBuffer.allocate(1), ByteBuffer.allocate(5)};
            seen.answer(ready(selector, key) + " " + source.read(to) + " " + to[1].position());
            sink.close();
            seen.answer(ready(selector, key) + " " + source.read(ByteBuffer.allocate(1)));
            seen.answer(of(() -> sink.write(bytes("x"))) + " " + source.validOps() + " " + sink.validOps());
        }
    }

    @TwinTest(seeds = 5)
    void pipesWakeAReaderThatWaits(Seen seen) throws Exception {
        Pipe pipe = Pipe.open();
        Other reader = Other.does(() -> pipe.source().read(ByteBuffer.allocate(1)));
        letItWait();
        pipe.source().close();
        seen.answer(reader.failure().getClass());
        Other writer = Other.does(() -> {
            letItWait();
            pipe.sink().write(bytes("x"));
        });
        seen.answer(writer.failure().toString());
        pipe.sink().close();
    }

    @TwinTest(seeds = 5)
    void wakeupsCountOnceWhateverTheSelect(Seen seen) throws Exception {
        try (Channels c = Channels.connected(); Selector selector = Selector.open()) {
            c.here.configureBlocking(false);
            SelectionKey key = c.here.register(selector, SelectionKey.OP_READ);
            selector.wakeup().wakeup();
            seen.answer(selector.select() + " " + ready(selector, key));
            selector.wakeup();
            c.there.write(bytes("x"));
            letItWait();
            seen.answer(ready(selector, key) + " " + ready(selector, key));
            selector.selectedKeys().clear();
            selector.wakeup();
            seen.answer(selector.selectNow() + " " + key.readyOps());
            seen.answer(selector.selectNow(k -> seen.answer("sees " + k.readyOps())) + " "
                    + selector.selectedKeys().size());
            seen.answer(of(() -> selector.select(-1)) + " " + of(() -> selector.select(null, 1)));
        }
    }

    @TwinTest(seeds = 5)
    void keysAndChannelsThatDoNotFit(Seen seen) throws Exception {
        try (ServerSocketChannel listener = Channels.listening();
                SocketChannel channel = SocketChannel.open();
                Selector selector = Selector.open();
                Selector other = Selector.open()) {
            seen.answer(of(() -> channel.register(selector, SelectionKey.OP_READ)));
            channel.configureBlocking(false);
            seen.answer(of(() -> channel.register(selector, SelectionKey.OP_ACCEPT)));
            SelectionKey key = channel.register(selector, 0, "first");
            seen.answer(
                    (channel.register(selector, SelectionKey.OP_WRITE, "second") == key) + " " + key.attachment() + " "
                            + key.interestOps());
            seen.answer(of(() -> key.interestOps(SelectionKey.OP_ACCEPT)));
            seen.answer(
                    key.interestOpsOr(SelectionKey.OP_CONNECT) + " " + key.interestOpsAnd(~SelectionKey.OP_WRITE) + " "
                            + key.interestOps());
            SelectionKey second = channel.register(other, SelectionKey.OP_READ);
            seen.answer(channel.isRegistered() + " " + (channel.keyFor(other) == second) + " " + (second != key));
            seen.answer(of(() -> selector.keys().remove(key)) + " " + of(() -> selector.selectedKeys().add(key)));
            seen.answer(of(() -> {
                channel.configureBlocking(true);
                return "blocks";
            }));
            listener.configureBlocking(false);
            seen.answer(of(listener::accept) + " " + of(() -> listener.socket().accept()));
        }
    }

    @TwinTest(seeds = 5)
    void connectionsOfASelectorThatIsClosedMeanwhile(Seen seen) throws Exception {
        try (ServerSocketChannel listener = Channels.listening(); SocketChannel channel = SocketChannel.open()) {
            channel.configureBlocking(false);
            Selector selector = Selector.open();
            SelectionKey key = channel.register(selector, SelectionKey.OP_CONNECT);
            channel.connect(listener.getLocalAddress());
            selector.close();
            seen.answer(key.isValid() + " " + channel.isRegistered() + " " + channel.isConnectionPending());
            letItWait();
            seen.answer(channel.finishConnect() + " " + channel.finishConnect() + " "
                    + of(() -> channel.connect(listener.getLocalAddress())));
            channel.configureBlocking(true);
            seen.answer(channel.write(bytes("abc")) + " " + Channels.read(listener.accept(), 3));
        }
    }

    @TwinTest(seeds = 5)
    void boundBeforeConnected(Seen seen) throws Exception {
        try (ServerSocket listener = Pair.listening(); Socket socket = new Socket()) {
            socket.bind(new InetSocketAddress(LOOPBACK, 0));
            int port = socket.getLocalPort();
            seen.answer(of(() -> {
                socket.bind(null);
                return "bound";
            }));
            socket.connect(listener.getLocalSocketAddress());
            seen.answer((socket.getLocalPort() == port) + " " + (listener.accept().getPort() == port));
            seen.answer(of(() -> {
                socket.connect(listener.getLocalSocketAddress());
                return "connected";
            }));
            seen.answer(of(() -> new Socket(LOOPBACK, listener.getLocalPort(), LOOPBACK, port)));
        }
    }

    @TwinTest(seeds = 5)
    void portsOutOfRange(Seen seen) throws Exception {
        seen.answer(of(() -> new InetSocketAddress(LOOPBACK, 65_536)));
        seen.answer(of(() -> new ServerSocket(-2)));
        seen.answer(of(() -> new ServerSocket(70_000)));
        seen.answer(of(() -> new Socket(LOOPBACK, -1)));
        seen.answer(of(() -> new Socket("127.0.0.1", 65_536)));
        seen.answer(of(() -> new DatagramSocket(70_000)));
        seen.answer(of(() -> new DatagramPacket(new byte[1], 2)));
        seen.answer(of(() -> SocketChannel.open(InetSocketAddress.createUnresolved("nowhere", 1))));
    }

    @TwinTest(seeds = 5)
    void filesGoStraightToSockets(Seen seen) throws Exception {
        Path file = Files.createTempFile("corner", null);
        Files.writeString(file, "0123456789");
        try (Channels c = Channels.connected();
                FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            seen.answer(channel.transferTo(2, 5, c.here) + " " + Channels.read(c.there, 5));
            seen.answer(channel.transferTo(8, 100, c.here) + " " + channel.transferTo(10, 1, c.here) + " "
                    + channel.position());
            seen.answer(Channels.read(c.there, 2));
            c.here.write(bytes("abc"));
            c.here.shutdownOutput();
            seen.answer(channel.transferFrom(c.there, 1, 100) + " " + Files.readString(file));
        } finally {
            Files.delete(file);
        }
    }

    @TwinTest(seeds = 5, allowUncaught = IllegalStateException.class)
    void handlersThatThrowOrWait(Seen seen) throws Exception {
        var group = AsynchronousChannelGroup.withFixedThreadPool(1, Thread::new);
        try (var listener = AsynchronousServerSocketChannel.open(group).bind(new InetSocketAddress(LOOPBACK, 0));
                var client = AsynchronousSocketChannel.open(group)) {
            var accepted = listener.accept();
            client.connect(listener.getLocalAddress()).get();
            try (var there = accepted.get()) {
                there.read(ByteBuffer.allocate(1), null, new Handler(() -> {
                    throw new IllegalStateException("thrown by a handler");
                }));
                client.write(bytes("a")).get();
                CompletableFuture<String> waited = new CompletableFuture<>();
                letItWait();
                there.read(ByteBuffer.allocate(1), null, new Handler(() -> waited
                        .complete(of(() -> there.read(ByteBuffer.allocate(1)).get(100, TimeUnit.MILLISECONDS)))));
                client.write(bytes("b")).get();
                seen.answer(waited.get());
            }
        }
        group.shutdownNow();
    }

    private record Handler(Runnable action) implements CompletionHandler<Integer, Void> {
        @Override
        public void completed(Integer bytes, Void nothing) {
            action.run();
        }

        @Override
        public void failed(Throwable reason, Void nothing) {
            action.run();
        }
    }
}

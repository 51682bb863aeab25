package dev.detsim.tests.net;

import static dev.detsim.tests.net.Channels.bytes;
import static dev.detsim.tests.net.Channels.of;
import static dev.detsim.tests.net.Channels.read;
import static java.nio.channels.SelectionKey.OP_ACCEPT;
import static java.nio.channels.SelectionKey.OP_CONNECT;
import static java.nio.channels.SelectionKey.OP_READ;
import static java.nio.channels.SelectionKey.OP_WRITE;

import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Iterator;

/** The contract of {@code Selector}. */
class SelectorTwinsTest {
    @TwinTest
    void oneThreadServesManyClients(Seen seen) throws Exception {
        try (Selector selector = Selector.open(); ServerSocketChannel server = Channels.listening()) {
            server.configureBlocking(false);
            server.register(selector, OP_ACCEPT);
            Other echo = Other.does(() -> serve(selector, 4));
            Other[] clients = new Other[4];
            for (int i = 0; i < clients.length; i++) {
                String word = "client " + i;
                clients[i] = Other.does(() -> ask(server, word));
            }
            for (Other client : clients) {
                client.join();
            }
            echo.join();
            selector.selectNow();
            seen.answer(selector.keys().size());
        }
    }

    private static void ask(ServerSocketChannel server, String word) throws IOException {
        try (SocketChannel client = SocketChannel.open(server.getLocalAddress())) {
            for (int i = 0; i < 5; i++) {
                client.write(bytes(word));
                if (!read(client, word.length()).equals(word)) {
                    throw new AssertionError("another answer than " + word);
                }
            }
        }
    }

    private static void serve(Selector selector, int clients) throws IOException {
        for (int left = clients; left > 0;) {
            selector.select();
            for (Iterator<SelectionKey> i = selector.selectedKeys().iterator(); i.hasNext();) {
                SelectionKey key = i.next();
                i.remove();
                if (key.isAcceptable()) {
                    SocketChannel client = ((ServerSocketChannel) key.channel()).accept();
                    client.configureBlocking(false);
                    client.register(selector, OP_READ);
                } else if (!echo((SocketChannel) key.channel())) {
                    left--;
                }
            }
        }
    }

    private static boolean echo(SocketChannel client) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(100);
        if (client.read(buffer) < 0) {
            client.close();
            return false;
        }
        client.write(buffer.flip());
        return true;
    }

    @TwinTest
    void aKeyTellsWhatItsChannelIsReadyFor(Seen seen) throws Exception {
        try (Selector selector = Selector.open(); Channels c = Channels.connected()) {
            c.here.configureBlocking(false);
            SelectionKey key = c.here.register(selector, OP_READ | OP_WRITE, "attached");
            seen.answer(selector.select());
            seen.answer(key.readyOps() + " " + selector.selectedKeys().size() + key.attachment());
            c.there.write(bytes("x"));
            selector.selectedKeys().clear();
            key.interestOps(OP_READ);
            seen.answer(selector.select() + " " + key.readyOps());
            seen.answer(selector.select() + " " + key.readyOps());
            seen.answer(c.here.read(ByteBuffer.allocate(5)));
            selector.selectedKeys().clear();
            seen.answer(selector.selectNow());
            c.there.close();
            seen.answer(selector.select() + " " + key.readyOps());
        }
    }

    @TwinTest
    void connectingIsReadyOnceDone(Seen seen) throws Exception {
        try (Selector selector = Selector.open();
                ServerSocketChannel server = Channels.listening();
                SocketChannel client = SocketChannel.open()) {
            client.configureBlocking(false);
            client.connect(server.getLocalAddress());
            SelectionKey key = client.register(selector, OP_CONNECT);
            seen.answer(selector.select() + " " + key.readyOps() + client.finishConnect());
            selector.selectedKeys().clear();
            seen.answer(selector.select());
            key.interestOps(OP_WRITE);
            seen.answer(selector.select() + " " + key.readyOps());
        }
    }

    @TwinTest
    void refusalSetsWhateverIsAskedFor(Seen seen) throws Exception {
        for (int interest : new int[] {OP_CONNECT, OP_READ, OP_CONNECT | OP_WRITE}) {
            try (Selector selector = Selector.open(); SocketChannel client = SocketChannel.open()) {
                client.configureBlocking(false);
                client.connect(Channels.deserted());
                SelectionKey key = client.register(selector, interest);
                seen.answer(selector.select() + " " + key.readyOps());
                seen.answer(of(client::finishConnect));
                seen.answer(key.isValid());
            }
        }
    }

    @TwinTest
    void resetSetsWhateverIsAskedForAndNothingIfNothing(Seen seen) throws Exception {
        try (Selector selector = Selector.open(); Channels c = Channels.connected()) {
            c.here.configureBlocking(false);
            SelectionKey key = c.here.register(selector, 0);
            c.there.setOption(StandardSocketOptions.SO_LINGER, 0).close();
            seen.answer(selector.select(50));
            key.interestOps(OP_WRITE);
            seen.answer(selector.select() + " " + key.readyOps());
        }
    }

    @TwinTest
    void aNewChannelIsReadyForAll(Seen seen) throws Exception {
        try (Selector selector = Selector.open(); SocketChannel channel = SocketChannel.open()) {
            channel.configureBlocking(false);
            SelectionKey key = channel.register(selector, OP_READ);
            seen.answer(selector.select() + " " + key.readyOps());
        }
    }

    @TwinTest
    void writingComesBackWhenAThirdIsFree(Seen seen) throws Exception {
        try (Selector selector = Selector.open(); Channels c = Channels.connected()) {
            c.here.configureBlocking(false);
            long full = Channels.fill(c.here);
            SelectionKey key = c.here.register(selector, OP_WRITE);
            seen.answer(selector.select(30));
            Other reader = Other.does(() -> {
                long left = full;
                while (left > 0) {
                    left -= c.there.read(ByteBuffer.allocate(1 << 16));
                }
            });
            seen.answer(selector.select() + " " + key.readyOps());
            reader.join();
        }
    }

    @TwinTest
    void wakeupIsOneStickyBit(Seen seen) throws Exception {
        try (Selector selector = Selector.open()) {
            selector.wakeup();
            selector.wakeup();
            seen.answer(selector.select());
            seen.answer(selector.select(20));
            selector.wakeup();
            seen.answer(selector.selectNow());
            seen.answer(selector.select(20));
            Other sleeper = Other.does(() -> seen.answer(selector.select()));
            Channels.letItWait();
            selector.wakeup();
            sleeper.join();
        }
    }

    @TwinTest
    void timeOutsAreKept(Seen seen) throws Exception {
        try (Selector selector = Selector.open()) {
            long start = System.nanoTime();
            seen.answer(selector.select(50));
            seen.answer(System.nanoTime() - start >= 49_000_000);
            seen.answer(of(() -> selector.select(-1)));
        }
    }

    @TwinTest
    void interruptWakesAndLeavesItOpen(Seen seen) throws Exception {
        for (Thread.Builder kind : new Thread.Builder[] {Thread.ofPlatform(), Thread.ofVirtual()}) {
            try (Selector selector = Selector.open()) {
                Other sleeper = Other.does(kind, () -> {
                    seen.answer(selector.select());
                    seen.answer(selector.select());
                    seen.answer(Thread.interrupted());
                });
                Channels.letItWait();
                sleeper.interrupt();
                sleeper.join();
                seen.answer(selector.isOpen());
            }
        }
    }

    @TwinTest
    void closeWakesWhoSelects(Seen seen) throws Exception {
        Selector selector = Selector.open();
        Channels c = Channels.connected();
        c.here.configureBlocking(false);
        SelectionKey key = c.here.register(selector, OP_READ);
        Other sleeper = Other.does(() -> seen.answer(of(selector::select)));
        Channels.letItWait();
        selector.close();
        sleeper.join();
        seen.answer(key.isValid() + " " + c.here.isOpen() + c.here.isRegistered());
        seen.answer(of(selector::select));
        seen.answer(of(selector::keys));
        seen.answer(selector.wakeup() == selector);
        c.close();
    }

    @TwinTest
    void cancelledKeysGoWithTheNextSelect(Seen seen) throws Exception {
        try (Selector selector = Selector.open(); Channels c = Channels.connected()) {
            c.here.configureBlocking(false);
            SelectionKey key = c.here.register(selector, OP_WRITE);
            selector.select();
            key.cancel();
            seen.answer(key.isValid() + " " + selector.keys().size() + selector.selectedKeys().size());
            seen.answer(of(key::readyOps));
            seen.answer(of(() -> c.here.register(selector, OP_READ)));
            seen.answer(selector.selectNow());
            seen.answer(selector.keys().size() + " " + selector.selectedKeys().size());
            seen.answer(c.here.register(selector, OP_READ).isValid());
            seen.answer(of(() -> c.here.configureBlocking(true)));
        }
    }

    @TwinTest
    void registeredChannelsCloseLate(Seen seen) throws Exception {
        try (Selector selector = Selector.open(); Channels c = Channels.connected()) {
            c.there.write(bytes("unread"));
            c.here.configureBlocking(false);
            c.here.register(selector, OP_READ);
            selector.select();
            c.here.close();
            seen.answer(c.there.read(ByteBuffer.allocate(1)));
            seen.answer(c.there.write(bytes("more")));
            selector.selectNow();
            Channels.letItWait();
            seen.answer(of(() -> c.there.write(bytes("x"))));
        }
    }

    @TwinTest
    void changesOfOthersTakeEffectAtTheNextSelect(Seen seen) throws Exception {
        try (Selector selector = Selector.open(); Channels c = Channels.connected()) {
            c.here.configureBlocking(false);
            SelectionKey key = c.here.register(selector, OP_READ);
            Other sleeper = Other.does(() -> {
                seen.answer(selector.select(900));
                seen.answer(selector.select() + " " + key.readyOps());
            });
            Channels.letItWait();
            key.interestOps(OP_WRITE);
            sleeper.join();
        }
    }

    @TwinTest
    void keysCanGoToAConsumer(Seen seen) throws Exception {
        try (Selector selector = Selector.open(); Channels c = Channels.connected()) {
            c.here.configureBlocking(false);
            c.here.register(selector, OP_WRITE);
            seen.answer(selector.select(key -> seen.answer(key.readyOps())));
            seen.answer(selector.selectedKeys().size());
            seen.answer(of(() -> selector.select(key -> {
                try {
                    selector.selectNow();
                } catch (IOException e) {
                    throw new AssertionError(e);
                }
            })));
        }
    }
}

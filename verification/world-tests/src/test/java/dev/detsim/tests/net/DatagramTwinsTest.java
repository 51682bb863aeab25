package dev.detsim.tests.net;

import static dev.detsim.tests.net.Channels.bytes;
import static dev.detsim.tests.net.Channels.of;

import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.charset.StandardCharsets;

/** What {@code DatagramChannel} and {@code DatagramSocket} do on loopback, where nothing is lost. */
class DatagramTwinsTest {
    private static DatagramChannel bound() throws IOException {
        return DatagramChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    private static String text(ByteBuffer buffer) {
        return StandardCharsets.US_ASCII.decode(buffer.flip()).toString();
    }

    @TwinTest
    void datagramsAreMessages(Seen seen) throws Exception {
        try (DatagramChannel here = bound(); DatagramChannel there = bound()) {
            seen.answer(here.send(bytes("first"), there.getLocalAddress()));
            ByteBuffer buffer = ByteBuffer.allocate(10);
            SocketAddress sender = there.receive(buffer);
            seen.answer(sender.equals(here.getLocalAddress()) + text(buffer));
            here.send(bytes("a long one"), there.getLocalAddress());
            ByteBuffer small = ByteBuffer.allocateDirect(6);
            there.receive(small);
            seen.answer(text(small));
            seen.answer(here.send(bytes(""), there.getLocalAddress()));
            ByteBuffer empty = ByteBuffer.allocate(5);
            seen.answer(here.getLocalAddress().equals(there.receive(empty)) + " " + empty.position());
            there.configureBlocking(false);
            seen.answer(there.receive(empty));
        }
    }

    @TwinTest
    void connectedOnesTalkToOnePeer(Seen seen) throws Exception {
        try (DatagramChannel here = bound(); DatagramChannel there = bound(); DatagramChannel other = bound()) {
            here.connect(there.getLocalAddress());
            seen.answer(here.isConnected());
            there.connect(here.getLocalAddress());
            seen.answer(here.write(new ByteBuffer[] {bytes("two "), bytes("parts")}));
            ByteBuffer buffer = ByteBuffer.allocate(20);
            seen.answer(there.read(buffer) + text(buffer));
            other.send(bytes("stranger"), there.getLocalAddress());
            here.write(bytes("friend"));
            ByteBuffer next = ByteBuffer.allocate(20);
            seen.answer(there.read(next) + text(next));
            seen.answer(of(() -> here.send(bytes("x"), other.getLocalAddress())));
            seen.answer(here.disconnect() == here);
            seen.answer(here.isConnected());
            seen.answer(of(() -> here.write(bytes("x"))));
        }
    }

    @TwinTest
    void closedPortsAreToldToWhoIsConnected(Seen seen) throws Exception {
        DatagramChannel gone = bound();
        SocketAddress address = gone.getLocalAddress();
        gone.close();
        try (DatagramChannel here = bound()) {
            seen.answer(here.send(bytes("x"), address));
            Thread.sleep(50);
            seen.answer(here.send(bytes("x"), address));
            Thread.sleep(50);
            here.connect(address);
            for (int i = 0; i < 4; i++) {
                seen.answer(of(() -> here.write(bytes("x"))));
                Thread.sleep(50);
            }
        }
    }

    @TwinTest
    void limitsOfSize(Seen seen) throws Exception {
        try (DatagramChannel here = bound(); DatagramChannel there = bound()) {
            seen.answer(here.send(ByteBuffer.allocate(65507), there.getLocalAddress()));
            ByteBuffer buffer = ByteBuffer.allocate(70000);
            there.receive(buffer);
            seen.answer(buffer.position());
            seen.answer(of(() -> here.send(ByteBuffer.allocate(65508), there.getLocalAddress())));
            seen.answer(of(() -> here.send(bytes("x"), new InetSocketAddress("127.0.0.1", 0))));
        }
    }

    @TwinTest
    void whatDoesNotFitIntoTheReceiveBufferIsLost(Seen seen) throws Exception {
        for (int size : new int[] {1, 1400}) {
            try (DatagramChannel here = bound(); DatagramChannel there = bound()) {
                for (int i = 0; i < 400; i++) {
                    here.send(ByteBuffer.allocate(size), there.getLocalAddress());
                }
                Thread.sleep(50);
                there.configureBlocking(false);
                int received = 0;
                while (there.receive(ByteBuffer.allocate(size)) != null) {
                    received++;
                }
                seen.answer(received);
            }
        }
    }

    @TwinTest
    void selectorsSeeDatagrams(Seen seen) throws Exception {
        try (Selector selector = Selector.open(); DatagramChannel here = bound(); DatagramChannel there = bound()) {
            there.configureBlocking(false);
            SelectionKey key = there.register(selector, SelectionKey.OP_READ);
            seen.answer(selector.selectNow());
            here.send(bytes("x"), there.getLocalAddress());
            seen.answer(selector.select() + " " + key.readyOps());
            there.receive(ByteBuffer.allocate(1));
            selector.selectedKeys().clear();
            seen.answer(selector.select(30));
            key.interestOps(SelectionKey.OP_WRITE);
            seen.answer(selector.select() + " " + key.readyOps());
        }
    }

    @TwinTest
    void socketsSendAndReceivePackets(Seen seen) throws Exception {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        DatagramSocket there = new DatagramSocket(0, loopback);
        try (DatagramSocket here = new DatagramSocket(0, loopback)) {
            here.send(new DatagramPacket(new byte[] {1, 2, 3}, 3, there.getLocalSocketAddress()));
            DatagramPacket packet = new DatagramPacket(new byte[10], 10);
            there.receive(packet);
            seen.answer(packet.getLength() + " " + packet.getData()[2] + packet.getAddress());
            seen.answer(packet.getPort() == here.getLocalPort());
            there.setSoTimeout(30);
            seen.answer(of(() -> {
                there.receive(packet);
                return "received";
            }));
            seen.answer(there.getBroadcast() + " " + there.getReuseAddress());
            there.setSoTimeout(0);
            Other receiver = Other.does(() -> there.receive(packet));
            Channels.letItWait();
            there.close();
            seen.answer(receiver.failure());
            seen.answer(of(() -> new DatagramSocket(here.getLocalPort(), loopback)));
        }
    }

    @TwinTest
    void theNewestOfSeveralGetsAll(Seen seen) throws Exception {
        try (DatagramChannel old = DatagramChannel.open();
                DatagramChannel young = DatagramChannel.open();
                DatagramChannel sender = bound()) {
            old.setOption(StandardSocketOptions.SO_REUSEADDR, true)
                    .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            young.setOption(StandardSocketOptions.SO_REUSEADDR, true).bind(old.getLocalAddress());
            sender.send(bytes("x"), old.getLocalAddress());
            young.receive(ByteBuffer.allocate(1));
            old.configureBlocking(false);
            seen.answer(old.receive(ByteBuffer.allocate(1)));
        }
    }
}

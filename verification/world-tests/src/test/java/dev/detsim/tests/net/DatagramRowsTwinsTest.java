package dev.detsim.tests.net;

import static dev.detsim.tests.net.Channels.bytes;
import static dev.detsim.tests.net.Channels.letItWait;
import static dev.detsim.tests.net.Channels.of;

import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;

/** Corners of UDP that programs depend on. */
class DatagramRowsTwinsTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private static DatagramChannel bound() throws IOException {
        return DatagramChannel.open().bind(new InetSocketAddress(LOOPBACK, 0));
    }

    private static DatagramChannel reusable(InetSocketAddress address) throws IOException {
        return DatagramChannel.open().setOption(StandardSocketOptions.SO_REUSEADDR, true).bind(address);
    }

    private static int count(DatagramChannel receiver) throws IOException {
        receiver.configureBlocking(false);
        int count = 0;
        while (receiver.receive(ByteBuffer.allocate(1)) != null) {
            count++;
        }
        return count;
    }

    @TwinTest(seeds = 5)
    void connectingThrowsAwayWhatWaits(Seen seen) throws Exception {
        try (DatagramChannel here = bound(); DatagramChannel there = bound()) {
            here.send(bytes("x"), there.getLocalAddress());
            letItWait();
            there.connect(here.getLocalAddress());
            seen.answer(count(there));
            int port = there.socket().getLocalPort();
            there.disconnect();
            seen.answer(there.socket().getLocalPort() == port);
            seen.answer(there.getLocalAddress().toString().replace("" + port, "P"));
        }
    }

    @TwinTest(seeds = 5)
    void emptyDatagramsOfConnectedSocketsStayAtHome(Seen seen) throws Exception {
        try (DatagramChannel here = bound(); DatagramChannel there = bound()) {
            here.connect(there.getLocalAddress());
            seen.answer(here.write(bytes("")));
            letItWait();
            seen.answer(count(there));
        }
        try (DatagramChannel here = bound(); DatagramChannel there = bound()) {
            there.connect(here.getLocalAddress());
            here.send(bytes(""), there.getLocalAddress());
            seen.answer("read " + there.read(ByteBuffer.allocate(1)));
        }
    }

    @TwinTest(seeds = 5)
    void buffersWithoutRoomEatDatagrams(Seen seen) throws Exception {
        try (DatagramChannel here = bound(); DatagramChannel there = bound()) {
            for (int i = 0; i < 3; i++) {
                here.send(bytes("x"), there.getLocalAddress());
            }
            letItWait();
            seen.answer(there.receive(ByteBuffer.allocate(0)) != null);
            there.connect(here.getLocalAddress());
            here.send(bytes("y"), there.getLocalAddress());
            here.send(bytes("z"), there.getLocalAddress());
            letItWait();
            seen.answer(there.read(ByteBuffer.allocate(0)));
            seen.answer(count(there));
        }
    }

    @TwinTest(seeds = 5)
    void specificBeatsWildcard(Seen seen) throws Exception {
        try (DatagramChannel specific = reusable(new InetSocketAddress(LOOPBACK, 0));
                DatagramChannel wildcard = reusable(new InetSocketAddress(specific.socket().getLocalPort()));
                DatagramChannel sender = bound()) {
            sender.send(bytes("x"), specific.getLocalAddress());
            letItWait();
            seen.answer(count(specific) + " " + count(wildcard));
        }
    }

    @TwinTest(seeds = 5)
    void reusePortGivesAllOfASenderToOne(Seen seen) throws Exception {
        try (DatagramChannel one = DatagramChannel.open(); DatagramChannel two = DatagramChannel.open()) {
            one.setOption(StandardSocketOptions.SO_REUSEPORT, true).bind(new InetSocketAddress(LOOPBACK, 0));
            two.setOption(StandardSocketOptions.SO_REUSEPORT, true).bind(one.getLocalAddress());
            try (DatagramChannel sender = bound()) {
                for (int i = 0; i < 5; i++) {
                    sender.send(bytes("x"), one.getLocalAddress());
                }
            }
            letItWait();
            seen.answer(Math.max(count(one), count(two)));
        }
    }

    @TwinTest(seeds = 5)
    void whatSocketsRefuse(Seen seen) throws Exception {
        DatagramSocket socket = new DatagramSocket(0, LOOPBACK);
        try (DatagramSocket peer = new DatagramSocket(0, LOOPBACK)) {
            seen.answer(of(() -> {
                socket.connect(LOOPBACK, 0);
                return "connected";
            }));
            DatagramPacket packet = new DatagramPacket(new byte[1], 1, LOOPBACK, peer.getLocalPort());
            socket.connect(LOOPBACK, peer.getLocalPort());
            packet.setPort(1);
            seen.answer(of(() -> {
                socket.send(packet);
                return "sent";
            }));
            socket.close();
            seen.answer(of(() -> {
                socket.send(packet);
                return "sent";
            }));
            seen.answer(socket.isClosed() + " " + socket.getLocalPort() + " " + socket.getLocalAddress());
        }
        try (DatagramChannel channel = bound(); DatagramChannel peer = bound()) {
            channel.connect(peer.getLocalAddress());
            seen.answer(of(() -> channel.connect(peer.getLocalAddress())));
            seen.answer(of(() -> channel.send(bytes("x"), new InetSocketAddress(LOOPBACK, 1))));
        }
    }

    @TwinTest(seeds = 5)
    void refusalsOfEarlierDatagramsEndTheNextCall(Seen seen) throws Exception {
        DatagramChannel gone = bound();
        try (DatagramChannel here = bound()) {
            here.connect(gone.getLocalAddress());
            gone.close();
            here.write(bytes("x"));
            letItWait();
            seen.answer(of(() -> here.read(ByteBuffer.allocate(1))));
            here.write(bytes("x"));
            letItWait();
            seen.answer(of(() -> here.receive(ByteBuffer.allocate(1))));
        }
        DatagramSocket closed = new DatagramSocket(0, LOOPBACK);
        try (DatagramSocket socket = new DatagramSocket(0, LOOPBACK)) {
            socket.connect(closed.getLocalSocketAddress());
            closed.close();
            socket.send(new DatagramPacket(new byte[1], 1));
            letItWait();
            seen.answer(of(() -> {
                socket.receive(new DatagramPacket(new byte[1], 1));
                return "received";
            }));
        }
    }
}

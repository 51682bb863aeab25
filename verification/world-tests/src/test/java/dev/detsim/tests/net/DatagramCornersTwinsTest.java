package dev.detsim.tests.net;

import static dev.detsim.tests.net.Channels.bytes;
import static dev.detsim.tests.net.Channels.of;

import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;

/** Datagram sockets that change their peer, and what they send in parts. */
class DatagramCornersTwinsTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    @TwinTest(seeds = 5)
    void datagramChannelsChangeTheirPeer(Seen seen) throws Exception {
        try (DatagramChannel one = DatagramChannel.open().bind(new InetSocketAddress(LOOPBACK, 0));
                DatagramChannel two = DatagramChannel.open().bind(new InetSocketAddress(LOOPBACK, 0));
                DatagramChannel client = DatagramChannel.open()) {
            seen.answer(of(() -> client.write(bytes("x"))) + ", " + of(() -> client.read(ByteBuffer.allocate(1))));
            client.connect(one.getLocalAddress());
            seen.answer(of(() -> client.connect(two.getLocalAddress()).isConnected()));
            seen.answer(of(() -> client.bind(null)));
            seen.answer(client.write(bytes("abc")));
            ByteBuffer got = ByteBuffer.allocate(10);
            seen.answer(one.receive(got).equals(client.getLocalAddress()) + " " + got.position());
            client.disconnect();
            seen.answer(client.isConnected() + " " + client.getRemoteAddress());
            seen.answer(of(() -> client.disconnect().isOpen()));
            client.connect(two.getLocalAddress());
            client.send(bytes("de"), two.getLocalAddress());
            seen.answer(two.receive(got.clear()).equals(client.getLocalAddress()) + " " + got.position());
            seen.answer(of(() -> client.send(bytes("x"), one.getLocalAddress())));
            seen.answer(of(() -> client.connect(null)));
        }
    }

    @TwinTest(seeds = 5)
    void datagramsGatherAndScatter(Seen seen) throws Exception {
        try (DatagramChannel one = DatagramChannel.open().bind(new InetSocketAddress(LOOPBACK, 0));
                DatagramChannel two = DatagramChannel.open().bind(new InetSocketAddress(LOOPBACK, 0))) {
            one.connect(two.getLocalAddress());
            two.connect(one.getLocalAddress());
            seen.answer(one.write(new ByteBuffer[] {bytes("ab"), bytes("cde")}));
            ByteBuffer[] to = {ByteBuffer.allocate(3), ByteBuffer.allocate(1)};
            seen.answer(two.read(to) + " " + to[0].position() + " " + to[1].position());
            two.configureBlocking(false);
            seen.answer(two.read(to) + " " + of(() -> two.receive(ByteBuffer.allocate(1))));
            seen.answer(of(() -> {
                two.socket().receive(new DatagramPacket(new byte[1], 1));
                return "received";
            }));
        }
    }

    @TwinTest(seeds = 5)
    void datagramSocketsOfChannels(Seen seen) throws Exception {
        DatagramSocket socket = new DatagramSocket(0, LOOPBACK);
        try (DatagramSocket peer = new DatagramSocket(0, LOOPBACK)) {
            socket.connect(peer.getLocalSocketAddress());
            seen.answer(socket.isConnected() + " " + (socket.getPort() == peer.getLocalPort()));
            socket.send(new DatagramPacket(new byte[3], 3));
            DatagramPacket packet = new DatagramPacket(new byte[10], 2, 4);
            peer.receive(packet);
            seen.answer(
                    packet.getOffset() + " " + packet.getLength() + " " + (packet.getPort() == socket.getLocalPort()));
            socket.disconnect();
            seen.answer(socket.isConnected() + " " + socket.getPort() + " " + socket.getInetAddress());
            seen.answer(of(() -> {
                socket.send(new DatagramPacket(new byte[1], 1));
                return "sent";
            }));
            socket.close();
            seen.answer(socket.getLocalPort() + " " + socket.getLocalAddress() + " " + of(socket::getSoTimeout));
        }
    }
}

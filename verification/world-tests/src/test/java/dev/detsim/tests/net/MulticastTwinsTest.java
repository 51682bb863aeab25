package dev.detsim.tests.net;

import static dev.detsim.tests.net.Channels.bytes;
import static dev.detsim.tests.net.Channels.of;

import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.MulticastSocket;
import java.net.NetworkInterface;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.MembershipKey;

/** Groups and broadcasts, over loopback. */
class MulticastTwinsTest {
    private static final InetAddress GROUP = InetAddress.ofLiteral("239.3.2.1");
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

    private static NetworkInterface loopback() throws IOException {
        return NetworkInterface.getByInetAddress(LOOPBACK);
    }

    private static DatagramChannel channel() throws IOException {
        return DatagramChannel.open(StandardProtocolFamily.INET).setOption(StandardSocketOptions.SO_REUSEADDR, true)
                .setOption(StandardSocketOptions.IP_MULTICAST_IF, loopback());
    }

    private static InetSocketAddress group(DatagramChannel receiver) throws IOException {
        return new InetSocketAddress(GROUP, ((InetSocketAddress) receiver.getLocalAddress()).getPort());
    }

    /** What has arrived after a while. */
    private static int count(DatagramChannel receiver) throws IOException, InterruptedException {
        Thread.sleep(50);
        receiver.configureBlocking(false);
        int count = 0;
        while (receiver.receive(ByteBuffer.allocate(1)) != null) {
            count++;
        }
        return count;
    }

    @TwinTest
    void onlyMembersReceive(Seen seen) throws Exception {
        try (DatagramChannel one = channel(); DatagramChannel two = channel(); DatagramChannel none = channel()) {
            one.bind(new InetSocketAddress(0));
            two.bind(one.getLocalAddress());
            none.bind(one.getLocalAddress());
            MembershipKey key = one.join(GROUP, loopback());
            two.join(GROUP, loopback());
            none.send(bytes("x"), group(one));
            seen.answer(count(one) + " " + count(two) + " " + count(none));
            key.drop();
            none.send(bytes("x"), group(one));
            seen.answer(count(one) + " " + count(two) + " " + key.isValid());
        }
    }

    @TwinTest
    void sendersCanBeChosenAndBlocked(Seen seen) throws Exception {
        try (DatagramChannel sender = channel(); DatagramChannel one = channel(); DatagramChannel two = channel()) {
            one.bind(new InetSocketAddress(0));
            two.bind(one.getLocalAddress());
            one.join(GROUP, loopback(), InetAddress.ofLiteral("127.0.0.9"));
            MembershipKey all = two.join(GROUP, loopback()).block(LOOPBACK);
            sender.send(bytes("x"), group(one));
            seen.answer(count(one) + " " + count(two));
            all.unblock(LOOPBACK);
            sender.send(bytes("x"), group(one));
            seen.answer(count(one) + " " + count(two));
        }
    }

    @TwinTest
    void whatIsToldOfMemberships(Seen seen) throws Exception {
        DatagramChannel channel = channel().bind(new InetSocketAddress(0));
        MembershipKey key = channel.join(GROUP, loopback());
        seen.answer(channel.join(GROUP, loopback()) == key);
        seen.answer(key.group() + " " + key.sourceAddress() + key.networkInterface().getName());
        seen.answer(channel.getOption(StandardSocketOptions.IP_MULTICAST_IF).getName());
        seen.answer(channel.getOption(StandardSocketOptions.IP_MULTICAST_TTL));
        seen.answer(channel.getOption(StandardSocketOptions.IP_MULTICAST_LOOP));
        seen.answer(of(() -> channel.join(LOOPBACK, loopback())));
        channel.close();
        seen.answer(key.isValid());
    }

    @TwinTest
    void multicastSocketsJoinAndLeave(Seen seen) throws Exception {
        try (MulticastSocket socket = new MulticastSocket(0)) {
            InetSocketAddress group = new InetSocketAddress(GROUP, socket.getLocalPort());
            socket.setNetworkInterface(loopback());
            socket.setSoTimeout(50);
            socket.joinGroup(group, loopback());
            socket.send(new DatagramPacket(new byte[] {7}, 1, group));
            DatagramPacket packet = new DatagramPacket(new byte[5], 5);
            socket.receive(packet);
            seen.answer(packet.getLength() + " " + packet.getAddress());
            seen.answer(of(() -> {
                socket.joinGroup(group, loopback());
                return "joined twice";
            }));
            socket.leaveGroup(group, loopback());
            socket.send(new DatagramPacket(new byte[] {7}, 1, group));
            seen.answer(of(() -> {
                socket.receive(packet);
                return "received";
            }));
        }
    }

    @TwinTest
    void broadcastsNeedPermission(Seen seen) throws Exception {
        try (DatagramChannel channel = DatagramChannel.open().bind(new InetSocketAddress(0))) {
            seen.answer(channel.getOption(StandardSocketOptions.SO_BROADCAST));
            seen.answer(of(() -> channel.send(bytes("x"), new InetSocketAddress("255.255.255.255", 9))));
        }
    }
}

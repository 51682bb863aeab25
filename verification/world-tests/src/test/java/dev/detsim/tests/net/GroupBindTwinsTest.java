package dev.detsim.tests.net;

import static dev.detsim.tests.net.Channels.bytes;
import static java.net.StandardProtocolFamily.INET;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Node;
import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.MulticastSocket;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Sockets that are bound to a multicast or broadcast address. The real ones send only over loopback. */
class GroupBindTwinsTest {
    private static final String GROUP = "239.3.2.1";
    private static final String OTHER_GROUP = "239.3.2.2";
    private static final String LOOPBACK = "127.0.0.1";
    private static final String LOOPBACK_BROADCAST = "127.255.255.255";

    private static InetSocketAddress at(String address, int port) {
        return new InetSocketAddress(InetAddress.ofLiteral(address), port);
    }

    private static NetworkInterface loopback() throws IOException {
        return NetworkInterface.getByInetAddress(InetAddress.ofLiteral(LOOPBACK));
    }

    private static DatagramChannel bound(DatagramChannel channel, String address, int port) throws IOException {
        channel.configureBlocking(false);
        return channel.setOption(StandardSocketOptions.SO_REUSEADDR, true)
                .setOption(StandardSocketOptions.SO_BROADCAST, true).bind(at(address, port));
    }

    private static DatagramChannel ipv4(String address, int port) throws IOException {
        return bound(DatagramChannel.open(INET).setOption(StandardSocketOptions.IP_MULTICAST_IF, loopback()), address,
                port);
    }

    private static int port(DatagramChannel channel) {
        return channel.socket().getLocalPort();
    }

    /** Returns the senders of what has arrived after a while. */
    private static List<String> senders(DatagramChannel receiver) throws IOException, InterruptedException {
        Thread.sleep(30);
        var senders = new ArrayList<String>();
        for (SocketAddress from = receiver.receive(ByteBuffer.allocate(1)); from != null; from =
                receiver.receive(ByteBuffer.allocate(1))) {
            senders.add(((InetSocketAddress) from).getAddress().getHostAddress());
        }
        return senders;
    }

    @TwinTest
    void whichAddressesCanBeBound(Seen seen) {
        for (String address : List.of(GROUP, "255.255.255.255", LOOPBACK_BROADCAST, "ff0e::75", "ff02::75", "ff01::75",
                "240.0.0.1")) {
            seen.answer(Channels.of(() -> {
                try (var one = new MulticastSocket(at(address, 0)); var other = new DatagramSocket(at(address, 0))) {
                    return one.getLocalAddress() + " " + other.getLocalAddress();
                }
            }));
            seen.answer(Channels.of(() -> {
                try (var server = new ServerSocket(0, 1, InetAddress.ofLiteral(address))) {
                    return server.getInetAddress();
                }
            }));
            seen.outcome(() -> {
                try (var channel = DatagramChannel.open(INET)) {
                    channel.bind(at(address, 0));
                }
            });
        }
    }

    @TwinTest
    void aSocketReceivesOnlyItsOwnGroupAndOnlyAsAMember(Seen seen) throws Exception {
        try (var receiver = ipv4(GROUP, 0); var sender = ipv4(LOOPBACK, 0)) {
            sender.send(bytes("x"), at(GROUP, port(receiver)));
            seen.answer(senders(receiver));
            receiver.join(InetAddress.ofLiteral(GROUP), loopback());
            receiver.join(InetAddress.ofLiteral(OTHER_GROUP), loopback());
            for (String target : List.of(GROUP, OTHER_GROUP, LOOPBACK, LOOPBACK_BROADCAST)) {
                sender.send(bytes("x"), at(target, port(receiver)));
                seen.answer(senders(receiver));
            }
        }
    }

    @TwinTest
    void aSocketReceivesOnlyItsOwnBroadcasts(Seen seen) throws Exception {
        try (var one = bound(DatagramChannel.open(), LOOPBACK_BROADCAST, 0);
                var other = bound(DatagramChannel.open(), LOOPBACK_BROADCAST, port(one));
                var limited = bound(DatagramChannel.open(), "255.255.255.255", port(one));
                var sender = ipv4("0.0.0.0", 0)) {
            for (String target : List.of(LOOPBACK_BROADCAST, LOOPBACK)) {
                sender.send(bytes("x"), at(target, port(one)));
                seen.answer(List.of(senders(one), senders(other), senders(limited)));
            }
        }
    }

    @TwinTest
    void onlyASocketOfTheAddressesOwnFamilyCanSend(Seen seen) throws Exception {
        try (var receiver = bound(DatagramChannel.open(), "::", 0)) {
            sends(seen, ipv4(GROUP, 0), at(LOOPBACK, port(receiver)));
            for (String address : List.of(GROUP, "255.255.255.255", LOOPBACK_BROADCAST)) {
                sends(seen, bound(DatagramChannel.open(), address, 0), at(LOOPBACK, port(receiver)));
                seen.answer(senders(receiver));
            }
            sends(seen, bound(DatagramChannel.open(), "ff0e::75", 0), at("::1", port(receiver)));
            seen.answer(senders(receiver));
        }
    }

    private static void sends(Seen seen, DatagramChannel sender, InetSocketAddress target) throws IOException {
        try (sender) {
            seen.answer(Channels.of(() -> sender.send(bytes("x"), target)));
            seen.answer(Channels.of(() -> sender.connect(target).socket().getLocalAddress()));
        }
    }

    @TwinTest
    void twoGroupsShareAPortWithoutReuse(Seen seen) throws Exception {
        try (var first = new DatagramSocket(at(GROUP, 0))) {
            for (String address : List.of(OTHER_GROUP, LOOPBACK, GROUP, "0.0.0.0")) {
                seen.outcome(() -> new DatagramSocket(at(address, first.getLocalPort())).close());
            }
        }
    }

    @Test
    void otherNodesReachSuchSocketsAndSeeTheirNodesAddress() {
        for (String address : List.of(GROUP, "ff0e::75", "10.255.255.255")) {
            TwoNodes.run(nodes -> {
                nodes.network().address(nodes.a(), "fd00::a");
                nodes.network().address(nodes.b(), "fd00::b");
                DatagramChannel sender = member(nodes.a(), address);
                DatagramChannel receiver = member(nodes.b(), address);
                nodes.a().call(() -> sender.send(bytes("x"), at(address, 7500)));
                Thread.sleep(200);

                assertThat(nodes.b().call(() -> senders(receiver))).containsExactly(
                        address.contains(":") ? "fd00:0:0:0:0:0:0:a" : nodes.a().address().getHostAddress());
            });
        }
    }

    private static DatagramChannel member(Node node, String address) throws Exception {
        return node.call(() -> {
            var channel =
                    bound(address.contains(":") ? DatagramChannel.open() : DatagramChannel.open(INET), address, 7500);
            if (InetAddress.ofLiteral(address).isMulticastAddress()) {
                channel.join(InetAddress.ofLiteral(address), NetworkInterface.getByName("eth0"));
            }
            return channel;
        });
    }

    @TwinTest
    void aMulticastSocketReceivesItsGroup(Seen seen) throws Exception {
        try (var socket = new MulticastSocket(at(GROUP, 0)); var sender = ipv4(LOOPBACK, 0)) {
            socket.joinGroup(at(GROUP, 0), loopback());
            socket.setSoTimeout(5000);
            sender.send(bytes("xy"), at(GROUP, socket.getLocalPort()));
            var packet = new DatagramPacket(new byte[5], 5);
            socket.receive(packet);
            seen.answer(packet.getLength() + " " + packet.getAddress());
        }
    }
}

package dev.detsim.tests.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Simulator;
import dev.detsim.tests.twin.Internals;
import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.nio.channels.MembershipKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

/** Properties of network interfaces, and IPv6 multicast options. No packet leaves the loopback interface. */
class InterfaceTwinsTest {
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

    @TwinTest(seeds = 1)
    void loopback(Seen seen) throws IOException {
        NetworkInterface loopback = NetworkInterface.getByInetAddress(LOOPBACK);
        assertThat(loopback.getMTU()).isGreaterThanOrEqualTo(1_500);
        seen.answer(Arrays.toString(loopback.getHardwareAddress()));
    }

    @Test
    void eachNodeHasItsOwnHardwareAddress() {
        Simulator.seed(1).run(sim -> {
            Callable<byte[]> address =
                    () -> NetworkInterface.getByInetAddress(InetAddress.getLocalHost()).getHardwareAddress();
            assertThat(sim.node("other").main(() -> Thread.sleep(60_000)).start().call(address)).hasSize(6)
                    .isNotEqualTo(address.call());
        });
    }

    /** The JDK asks for the peer's address only when it adopts an inherited descriptor. */
    @TwinTest(seeds = 1)
    void peerOfADescriptor() throws Throwable {
        try (var server = ServerSocketChannel.open().bind(new InetSocketAddress(LOOPBACK, 0));
                var client = SocketChannel.open(server.getLocalAddress())) {
            Object descriptor = Internals.call("sun.nio.ch.SelChImpl", "getFD", client);
            assertThat(Internals.call("sun.nio.ch.Net", "remoteAddress", descriptor))
                    .isEqualTo(server.getLocalAddress());
        }
    }

    @TwinTest(seeds = 1)
    void membershipInAnIpv6Group(Seen seen) throws IOException {
        NetworkInterface loopback = NetworkInterface.getByInetAddress(LOOPBACK);
        InetAddress source = InetAddress.ofLiteral("::1");
        try (DatagramChannel channel = DatagramChannel.open(StandardProtocolFamily.INET6)) {
            seen.answer(channel.getOption(StandardSocketOptions.IP_MULTICAST_IF));
            channel.setOption(StandardSocketOptions.IP_MULTICAST_IF, loopback);
            seen.answer(loopback.equals(channel.getOption(StandardSocketOptions.IP_MULTICAST_IF)));
            MembershipKey key = channel.join(InetAddress.ofLiteral("ff01::4321"), loopback);
            seen.outcome(() -> key.block(source).unblock(source));
            key.drop();
            seen.answer(key.isValid());
            seen.answer(channel.join(key.group(), loopback, source).sourceAddress());
        }
    }
}

package dev.detsim.tests.net;

import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.MulticastSocket;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/** Details of Linux's sockets that OpenJDK's own tests rely on. */
class KernelDetailsTwinsTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    @TwinTest(seeds = 1)
    void aMulticastTtlIsFrom0To255(Seen seen) throws IOException {
        try (var socket = new MulticastSocket(null)) {
            for (int ttl : new int[] {0, 255, 256, -1}) {
                seen.answer(Channels.of(() -> socket.setOption(StandardSocketOptions.IP_MULTICAST_TTL, ttl)
                        .getOption(StandardSocketOptions.IP_MULTICAST_TTL)));
            }
        }
    }

    @TwinTest(seeds = 5)
    void datagramsKeepTheirOrderOnLoopback(Seen seen) throws IOException {
        try (var in = new DatagramSocket(0, LOOPBACK); var out = new DatagramSocket(0, LOOPBACK)) {
            for (byte i = 0; i < 20; i++) {
                out.send(new DatagramPacket(new byte[] {i}, 1, in.getLocalSocketAddress()));
            }
            for (int i = 0; i < 20; i++) {
                var packet = new DatagramPacket(new byte[1], 1);
                in.receive(packet);
                seen.answer(packet.getData()[0]);
            }
        }
    }

    @TwinTest(seeds = 2)
    void aChannelReadsUrgentDataInline(Seen seen) throws IOException {
        try (var server = ServerSocketChannel.open().bind(new InetSocketAddress(LOOPBACK, 0));
                var client = SocketChannel.open(server.getLocalAddress());
                var accepted = server.accept()) {
            accepted.socket().setOOBInline(true);
            client.socket().sendUrgentData(7);
            seen.answer(accepted.socket().getInputStream().read());
        }
    }

    @TwinTest(seeds = 2)
    void aUnixConnectionThatWasNeverAcceptedIsReset(Seen seen) throws IOException {
        Path directory = Files.createTempDirectory("unix");
        var address = UnixDomainSocketAddress.of(directory.resolve("socket"));
        var server = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(address);
        try (var client = SocketChannel.open(address)) {
            server.close();
            seen.answer(Channels.of(() -> client.read(ByteBuffer.allocate(1))));
        } finally {
            Files.delete(address.getPath());
            Files.delete(directory);
        }
    }

    @TwinTest(seeds = 2)
    void listenersThatShareAPortAllGetConnections(Seen seen) throws IOException {
        try (var first = sharing(0); var second = sharing(first.socket().getLocalPort())) {
            for (int i = 0; i < 40; i++) {
                SocketChannel.open(first.getLocalAddress()).close();
            }
            try (var one = first.accept(); var other = second.accept()) {
                seen.answer(one.isConnected() && other.isConnected());
            }
        }
    }

    private static ServerSocketChannel sharing(int port) throws IOException {
        return ServerSocketChannel.open().setOption(StandardSocketOptions.SO_REUSEPORT, true)
                .bind(new InetSocketAddress(LOOPBACK, port));
    }
}

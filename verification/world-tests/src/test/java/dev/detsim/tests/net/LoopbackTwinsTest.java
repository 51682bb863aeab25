package dev.detsim.tests.net;

import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import org.junit.jupiter.api.condition.EnabledIf;

/** The two addresses by which a host reaches itself. */
@EnabledIf("knowsBoth")
class LoopbackTwinsTest {
    private static final InetAddress FOUR = InetAddress.ofLiteral("127.0.0.1");
    private static final InetAddress SIX = InetAddress.ofLiteral("::1");

    /** IPv6 may be switched off, as it often is in containers. */
    static boolean knowsBoth() throws IOException {
        return NetworkInterface.getByInetAddress(SIX) != null;
    }

    private static String connect(InetAddress target, int port) {
        return Channels.of(() -> {
            try (Socket socket = new Socket(target, port)) {
                return "connected from " + socket.getLocalAddress();
            }
        });
    }

    @TwinTest(seeds = 3)
    void aListenerAtOneDoesNotAnswerTheOther(Seen seen) throws IOException {
        for (InetAddress each : new InetAddress[] {FOUR, SIX}) {
            try (ServerSocket server = new ServerSocket(0, 5, each)) {
                int port = server.getLocalPort();
                seen.answer(each + ": " + connect(FOUR, port) + ", " + connect(SIX, port));
                seen.answer(Channels.of(() -> {
                    SocketChannel.open(new InetSocketAddress("::", port)).close();
                    return "connected";
                }));
            }
        }
    }

    @TwinTest(seeds = 3)
    void oneServerMayListenAtBoth(Seen seen) throws IOException {
        try (ServerSocket four = new ServerSocket(0, 5, FOUR);
                ServerSocket six = new ServerSocket(four.getLocalPort(), 5, SIX)) {
            int port = six.getLocalPort();
            seen.answer(connect(FOUR, port) + " " + connect(SIX, port));
            seen.answer(four.accept().getInetAddress() + " " + six.accept().getInetAddress());
            seen.answer(Channels.of(() -> new ServerSocket(port)));
        }
        try (ServerSocket all = new ServerSocket(0)) {
            seen.answer(connect(FOUR, all.getLocalPort()) + " " + connect(SIX, all.getLocalPort()));
            seen.answer(all.accept().getInetAddress() + " " + all.accept().getInetAddress());
        }
    }

    @TwinTest(seeds = 3)
    void aSocketAtOneCannotReachTheOther(Seen seen) throws IOException {
        try (ServerSocket server = new ServerSocket(0)) {
            seen.answer(Channels.of(() -> new Socket(SIX, server.getLocalPort(), FOUR, 0)));
            seen.answer(Channels.of(() -> new Socket(FOUR, server.getLocalPort(), SIX, 0)));
        }
    }

    @TwinTest(seeds = 3)
    void datagramsReachTheAddressThatTheyAreFor(Seen seen) throws IOException {
        try (DatagramSocket four = new DatagramSocket(0, FOUR);
                DatagramSocket six = new DatagramSocket(four.getLocalPort(), SIX);
                DatagramSocket sender = new DatagramSocket()) {
            DatagramPacket packet = new DatagramPacket(new byte[1], 1, SIX, six.getLocalPort());
            sender.send(packet);
            six.receive(packet);
            seen.answer(packet.getAddress());
            four.setSoTimeout(20);
            seen.answer(Channels.of(() -> {
                four.receive(packet);
                return "received";
            }));
        }
    }
}

package dev.detsim.tests.verdict;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;

/** The main code of {@link SocketFaultsTest}. */
final class SocketPrograms {
    private SocketPrograms() {
    }

    /** Returns how many bytes a non-blocking channel takes at once. */
    static int fill(SocketChannel channel) throws IOException {
        channel.configureBlocking(false);
        return channel.write(ByteBuffer.allocate(8 << 20));
    }

    static boolean resolves(String name) {
        try {
            return InetAddress.getAllByName(name).length > 0;
        } catch (UnknownHostException e) {
            return false;
        }
    }

    static int read(Socket socket) throws IOException {
        return socket.getInputStream().read(new byte[16]);
    }

    static int read(SocketChannel channel) throws IOException {
        return channel.read(ByteBuffer.allocate(16));
    }

    static void write(Socket socket) throws IOException {
        socket.getOutputStream().write(1);
    }
}

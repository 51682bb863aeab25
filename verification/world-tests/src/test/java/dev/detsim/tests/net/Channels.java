package dev.detsim.tests.net;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;

/** The two ends of a connection of the calling process with itself, as channels, and what tests do with channels. */
final class Channels implements AutoCloseable {
    final SocketChannel here;
    final SocketChannel there;

    private Channels(SocketChannel here, SocketChannel there) {
        this.here = here;
        this.there = there;
    }

    static Channels connected() throws IOException {
        try (ServerSocketChannel server = listening()) {
            SocketChannel here = SocketChannel.open(server.getLocalAddress());
            return new Channels(here, server.accept());
        }
    }

    static ServerSocketChannel listening() throws IOException {
        return ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    /** An address at which nobody listens. */
    static SocketAddress deserted() throws IOException {
        try (ServerSocketChannel server = listening()) {
            return server.getLocalAddress();
        }
    }

    static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII));
    }

    /** Reads {@code length} bytes in blocking mode. */
    static String read(ReadableByteChannel from, int length) throws IOException {
        ByteBuffer to = ByteBuffer.allocate(length);
        while (to.hasRemaining() && from.read(to) >= 0) {
            // the rest is still to come
        }
        return new String(to.array(), 0, to.position(), StandardCharsets.US_ASCII);
    }

    /** Writes until the buffers between the two ends stay full; the number of bytes. The channel is not in blocking mode. */
    static long fill(WritableByteChannel to) throws IOException, InterruptedException {
        long sum = 0;
        for (int n = 1; n > 0; Thread.sleep(20)) {
            n = to.write(ByteBuffer.allocate(8 << 20));
            sum += n;
        }
        return sum;
    }

    /** Time enough for another thread to begin what it waits in. */
    static void letItWait() throws InterruptedException {
        Thread.sleep(300);
    }

    /** The result of a call, or the exception that it throws. */
    static String of(Callable<?> call) {
        try {
            return String.valueOf(call.call());
        } catch (Exception e) {
            return e.getClass().getName() + ": " + e.getMessage();
        }
    }

    @Override
    public void close() throws IOException {
        here.close();
        there.close();
    }
}

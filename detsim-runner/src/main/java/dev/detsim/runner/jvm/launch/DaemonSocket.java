package dev.detsim.runner.jvm.launch;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;

/** A build's end of the socket to a daemon. The streams of {@code Channels} would not do, because on JDK 17 a read blocks all writes. */
record DaemonSocket(SocketChannel channel) {

    static DaemonSocket connect(Path socket) throws IOException {
        return new DaemonSocket(SocketChannel.open(UnixDomainSocketAddress.of(socket)));
    }

    /** Returns the stream of responses, which closes the socket at its end. */
    InputStream responses() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                var one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                int count = channel.read(ByteBuffer.wrap(bytes, offset, length));
                if (count < 0) {
                    channel.close();
                }
                return count;
            }
        };
    }

    /** Returns the stream of requests. After it is closed, the daemon can still answer. */
    OutputStream requests() {
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                var interrupts = Interrupts.suspend(); // An interrupt would close the channel.
                try (interrupts) {
                    channel.write(ByteBuffer.wrap(bytes, offset, length));
                }
            }

            @Override
            public void close() throws IOException {
                channel.shutdownOutput();
            }
        };
    }
}

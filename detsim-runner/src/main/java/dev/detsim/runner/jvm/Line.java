package dev.detsim.runner.jvm;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The connection of two JVMs: nothing but their messages is on it, whatever is printed or read by what runs there. */
final class Line implements AutoCloseable {
    private final SocketChannel channel;
    private final DataOutputStream out;

    Line(SocketChannel channel) {
        this.channel = channel;
        this.out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(channel)));
    }

    /** May be called by several threads. */
    void send(Message message) throws IOException {
        var bytes = Codec.encoded(message);
        synchronized (out) {
            out.writeInt(bytes.length);
            out.write(bytes);
            out.flush();
        }
    }

    /** Hands on what comes, until the other end is closed. */
    void listen(Consumer<Message> listener) throws IOException, ClassNotFoundException {
        var in = new DataInputStream(Channels.newInputStream(channel));
        while (true) {
            var message = next(in);
            if (message == null) {
                return;
            }
            listener.accept(message);
        }
    }

    /** Null at the end. */
    private static @Nullable Message next(DataInputStream in) throws IOException, ClassNotFoundException {
        byte[] bytes;
        try {
            bytes = new byte[in.readInt()];
            in.readFully(bytes);
        } catch (EOFException over) {
            return null;
        }
        return (Message) Codec.decoded(bytes);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}

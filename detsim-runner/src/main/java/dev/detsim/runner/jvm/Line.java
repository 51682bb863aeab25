package dev.detsim.runner.jvm;

import dev.detsim.core.secret.Secrets;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.util.List;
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

    /** A message, with the secrets that its sender knows. The receiver must mask them too, and may not have run the code that has set them. */
    private record Envelope(Message message, List<String> secrets) {
    }

    /** May be called by several threads. */
    void send(Message message) throws IOException {
        var bytes = Codec.encoded(new Envelope(message, Secrets.knownValues()));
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
        var envelope = (Envelope) Codec.decoded(bytes);
        Secrets.learnValues(envelope.secrets);
        return envelope.message;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}

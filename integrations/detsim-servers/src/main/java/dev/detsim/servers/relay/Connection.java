package dev.detsim.servers.relay;

import dev.detsim.servers.process.Frame;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import jdk.net.ExtendedSocketOptions;

/** A TCP connection of the server. Each direction stops reading while its receiver has no room, as TCP's flow control does. */
final class Connection implements Link {
    private static final int EPIPE = 32;
    private static final int ECONNRESET = 104;
    private static final int ETIMEDOUT = 110;
    private static final int ECONNREFUSED = 111;
    private static final int EHOSTUNREACH = 113;

    private final Relay relay;
    private final int id;
    private final SocketChannel channel;
    private final SelectionKey key;
    /** The server's data, and the end or close that follows it. */
    private final Deque<Frame> output = new ArrayDeque<>();
    private boolean hasInput = true;
    private boolean hasOutput = true;
    private boolean isThrottled;
    private boolean throttles;

    Connection(Relay relay, int id, SocketChannel channel) throws IOException {
        this.relay = relay;
        this.id = id;
        this.channel = channel;
        key = channel.configureBlocking(false).register(relay.selector, 0, this);
    }

    void connect(InetSocketAddress target) throws IOException {
        try {
            if (channel.connect(target)) {
                reportConnected();
            }
            flush();
        } catch (IOException e) {
            fail(e);
        }
    }

    private void reportConnected() throws IOException {
        relay.send(new Frame(Frame.Kind.CONNECT, id, 0, Endpoints.encode(channel.getLocalAddress()), 0));
    }

    @Override
    public void receive(Frame frame) throws IOException {
        try {
            switch (frame.kind()) {
                case OPTION -> setOption(frame.c(), (int) frame.a());
                case THROTTLE -> isThrottled = frame.a() != 0;
                default -> {
                    relay.conversations.fromServer(id, frame.content());
                    output.add(frame);
                }
            }
            flush();
        } catch (IOException e) {
            fail(e);
        }
    }

    /** The numbers are those of {@code enum option} in sockets.h. */
    private void setOption(int option, int value) throws IOException {
        switch (option) {
            case 0 -> channel.setOption(StandardSocketOptions.TCP_NODELAY, value != 0);
            case 1 -> channel.setOption(StandardSocketOptions.SO_KEEPALIVE, value != 0);
            case 2 -> channel.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, value);
            case 3 -> channel.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, value);
            default -> channel.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, value);
        }
    }

    @Override
    public void proceed() throws IOException {
        try {
            if (channel.isConnectionPending() && channel.finishConnect()) {
                reportConnected();
            }
            if (channel.isConnected() && hasInput && !isThrottled) {
                read();
            }
            flush();
        } catch (IOException e) {
            fail(e);
        }
    }

    /**
     * Looks for a reset after the end of the input, which no read reports. A selector cannot wait for errors alone, but it calls a connected
     * channel ready to connect only if the channel has an error.
     */
    void checkForReset() throws IOException {
        if (!hasInput && hasOutput) {
            var ready = new ArrayList<SelectionKey>();
            int interest = key.interestOps();
            key.interestOps(SelectionKey.OP_CONNECT);
            relay.selector.selectNow(ready::add);
            key.interestOps(interest);
            if (ready.contains(key)) {
                fail(EPIPE);
            }
        }
    }

    private void read() throws IOException {
        int length = channel.read(relay.buffer.clear());
        if (length < 0) {
            hasInput = false;
            relay.send(new Frame(Frame.Kind.END_OF_DATA, id, 0));
        } else if (length > 0) {
            byte[] bytes = new byte[length];
            relay.buffer.get(0, bytes);
            relay.conversations.fromClient(id, bytes);
            relay.send(Frame.data(id, bytes));
        }
    }

    private void flush() throws IOException {
        while (!output.isEmpty() && write(output.getFirst())) {
            output.removeFirst();
        }
        if (!channel.isOpen()) {
            return;
        }
        if (throttles == output.isEmpty()) {
            throttles = !throttles;
            relay.send(new Frame(Frame.Kind.THROTTLE, id, throttles ? 1 : 0));
        }
        key.interestOps(channel.isConnectionPending() ? SelectionKey.OP_CONNECT
                : (hasInput && !isThrottled ? SelectionKey.OP_READ : 0) | (throttles ? SelectionKey.OP_WRITE : 0));
    }

    /** Returns whether the frame is done. */
    private boolean write(Frame frame) throws IOException {
        switch (frame.kind()) {
            case DATA -> channel.write(frame.bytes());
            case END_OF_DATA -> {
                hasOutput = false;
                channel.shutdownOutput();
            }
            default -> {
                if (frame.a() != 0) {
                    channel.setOption(StandardSocketOptions.SO_LINGER, 0);
                }
                close();
            }
        }
        return !frame.bytes().hasRemaining();
    }

    /** The JDK shows an error's number only by its message. */
    private void fail(IOException e) throws IOException {
        String message = String.valueOf(e.getMessage());
        fail(message.contains("refused") ? ECONNREFUSED
                : message.contains("timed out") ? ETIMEDOUT
                        : message.contains("No route") || message.contains("unreachable") ? EHOSTUNREACH
                                : hasInput ? ECONNRESET : EPIPE);
    }

    private void fail(int error) throws IOException {
        relay.send(new Frame(Frame.Kind.CLOSE, id, error));
        close();
    }

    private void close() throws IOException {
        relay.conversations.close(id);
        relay.close(key);
    }
}

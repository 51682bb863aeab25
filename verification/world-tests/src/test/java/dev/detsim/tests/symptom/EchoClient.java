package dev.detsim.tests.symptom;

import dev.detsim.Node;
import dev.detsim.Sim;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** A client that shares one connection among its callers, and reconnects in the background. Its server echoes the number of each request. */
final class EchoClient {
    private static final int PORT = 7;

    /** The ways in which it differs from a client that resends its requests, and queues new ones while it is disconnected. */
    enum Trait {
        REJECTS_WHILE_DISCONNECTED,
        FAILS_PENDING,
        /** A bug: it neither fails nor resends the requests of a connection that has ended. */
        FORGETS_PENDING,
        /** A bug: it drops the replies that arrive together with another one. */
        READS_ONE_REPLY,
        /** It connects only for a new request. */
        CONNECTS_LAZILY
    }

    private final String server;
    private final Set<Trait> traits;
    private final AtomicLong numbers;
    private final Map<Long, CompletableFuture<Long>> pending = new ConcurrentSkipListMap<>();
    private @Nullable Socket socket;

    /** Starts a client that takes the numbers of its requests from a counter. */
    EchoClient(String server, AtomicLong numbers, Trait... traits) {
        this.server = server;
        this.numbers = numbers;
        this.traits = Set.of(traits);
        Thread.ofPlatform().daemon().start(this::stayConnected);
    }

    static Node startServer(Sim sim, String name) throws InterruptedException {
        return sim.node(name).main(() -> {
            try (var listener = new ServerSocket(PORT)) {
                while (true) {
                    var accepted = listener.accept();
                    Thread.ofPlatform().start(() -> echo(accepted));
                }
            }
        }).start().awaitPort(PORT, Duration.ofSeconds(10));
    }

    private static void echo(Socket accepted) {
        try (accepted) {
            accepted.getInputStream().transferTo(accepted.getOutputStream());
        } catch (IOException reset) {
            // The client reconnects.
        }
    }

    /** Sends a request, and returns its number. */
    long next() throws Exception {
        long number = numbers.incrementAndGet();
        var reply = new CompletableFuture<Long>();
        try {
            submit(number, reply);
            return reply.get(3, TimeUnit.SECONDS);
        } finally {
            pending.remove(number);
        }
    }

    private synchronized void submit(long number, CompletableFuture<Long> reply) throws IOException {
        if (socket == null && traits.contains(Trait.REJECTS_WHILE_DISCONNECTED)) {
            throw new IOException("not connected");
        }
        pending.put(number, reply);
        send(number);
    }

    private synchronized void send(long number) {
        try {
            if (socket != null) {
                socket.getOutputStream().write(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
            }
        } catch (IOException broken) {
            // The reading thread handles the end of the connection.
        }
    }

    private void stayConnected() {
        try {
            for (long pause = 10;; pause = Math.min(2 * pause, 1000)) {
                while (traits.contains(Trait.CONNECTS_LAZILY) && pending.isEmpty()) {
                    Thread.sleep(10);
                }
                pause = useConnection() ? 10 : pause;
                Thread.sleep(pause);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns whether it has connected. */
    private boolean useConnection() {
        try (var opened = new Socket()) {
            opened.connect(new InetSocketAddress(server, PORT), 3000);
            opened.setTcpNoDelay(true);
            opened.setKeepAlive(true);
            connected(opened);
            readReplies(opened.getInputStream());
        } catch (IOException broken) {
            // It is handled like the end of the stream.
        }
        return disconnected();
    }

    private synchronized void connected(Socket opened) {
        socket = opened;
        pending.keySet().forEach(this::send);
    }

    private void readReplies(InputStream in) throws IOException {
        for (byte[] reply = in.readNBytes(Long.BYTES); reply.length == Long.BYTES; reply = in.readNBytes(Long.BYTES)) {
            long number = ByteBuffer.wrap(reply).getLong();
            pending.getOrDefault(number, new CompletableFuture<>()).complete(number);
            if (traits.contains(Trait.READS_ONE_REPLY)) {
                in.skipNBytes(in.available() / Long.BYTES * (long) Long.BYTES);
            }
        }
    }

    private synchronized boolean disconnected() {
        boolean wasConnected = socket != null;
        socket = null;
        if (wasConnected && traits.contains(Trait.FAILS_PENDING)) {
            pending.values().forEach(reply -> reply.completeExceptionally(new IOException("connection lost")));
        } else if (wasConnected && traits.contains(Trait.FORGETS_PENDING)) {
            pending.clear();
        }
        return wasConnected;
    }
}

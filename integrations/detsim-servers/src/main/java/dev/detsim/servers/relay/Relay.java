package dev.detsim.servers.relay;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.detsim.core.access.WorldAccess;
import dev.detsim.servers.events.Conversations;
import dev.detsim.servers.process.Frame;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;

/**
 * Connects one run of a server to the simulation. The node's main thread takes turns between the server's steps and the node's sockets, so the
 * server stands still whenever that thread does.
 */
public final class Relay {
    private static final int SIGTERM = 15;
    private static final long MILLISECOND = 1_000_000;
    /** The server's monotonic clock starts here, because programs take a time of zero for "never". */
    private static final long UPTIME_NANOS = 1_000_000 * MILLISECOND;

    final WorldAccess world;
    final Selector selector = Selector.open();
    final ByteBuffer buffer = ByteBuffer.allocate(Frame.MAX_BYTES);
    final Conversations conversations;
    private final Server server;
    private final long boot;
    private final Map<Integer, Link> links = new TreeMap<>();
    private final List<Frame> input = new ArrayList<>();
    private int lastAccepted;
    private long deadline;

    /** The server, as the relay sees it. */
    public interface Server {
        /** Exchanges frames with the tracer. */
        List<Frame> step(List<Frame> input);

        /** Notes that a port accepts connections. */
        void listens(int port);

        /** Takes the next bytes of the server's standard output and error. */
        void printed(byte[] bytes);

        /** Fails the run, and returns the error to throw. */
        Error refuse(String what, String remedy);
    }

    /** Creates a relay in the node's process. */
    public Relay(WorldAccess world, Server server) throws IOException {
        this.world = world;
        this.server = server;
        conversations = new Conversations(world);
        boot = world.nanoTime() - UPTIME_NANOS;
    }

    /** Asks the server to shut down. Another thread of the node can call this. */
    public void terminate() {
        post(new Frame(Frame.Kind.SIGNAL, 0, SIGTERM));
    }

    /** Queues a frame from another thread. This class has no scheduling points, so the list needs no lock. */
    void post(Frame frame) {
        send(frame);
        selector.wakeup();
    }

    /** Runs the server until it ends, and returns its exit status. */
    public int run() throws IOException {
        var watcher = new Thread(this::followClockJumps, "clock");
        watcher.setDaemon(true);
        watcher.start();
        while (true) {
            awaitWork();
            long now = world.nanoTime() - boot;
            send(new Frame(Frame.Kind.STEP, 0, now, ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now()), 0));
            List<Frame> answers = server.step(input);
            input.clear();
            conversations.advanceTo(now);
            for (Frame frame : answers) {
                if (frame.kind() == Frame.Kind.EXIT) {
                    world.addToHash(frame.b());
                    return (int) frame.a();
                }
                handle(frame);
            }
        }
    }

    /** The server may wait until a time of the wall clock. */
    private void followClockJumps() {
        while (!Thread.currentThread().isInterrupted()) {
            world.awaitClockJump();
            selector.wakeup();
        }
    }

    /** A selector cannot wait for less than a millisecond. */
    private void awaitWork() throws IOException {
        long nanos = input.isEmpty() ? deadline - (world.nanoTime() - boot) : 0;
        var ready = new ArrayList<SelectionKey>();
        if (nanos < MILLISECOND) {
            LockSupport.parkNanos(nanos);
            selector.selectNow(ready::add);
        } else {
            selector.select(ready::add, deadline == Long.MAX_VALUE ? 0 : (nanos - 1) / MILLISECOND + 1);
        }
        for (SelectionKey key : ready) {
            ((Link) key.attachment()).proceed();
        }
        for (Link link : List.copyOf(links.values())) {
            if (link instanceof Connection connection) {
                connection.checkForReset();
            }
        }
    }

    private void handle(Frame frame) throws IOException {
        switch (frame.kind()) {
            case STEP -> {
                deadline = frame.a();
                world.addToHash(frame.b());
            }
            case OUTPUT -> server.printed(frame.content());
            case REFUSAL -> {
                String[] parts = new String(frame.content(), UTF_8).split("\n", 2);
                throw server.refuse(parts[1], parts[0]);
            }
            case LISTEN -> {
                links.put(frame.id(), new Listener(this, frame));
                server.listens(Endpoints.decode(frame.b()).getPort());
            }
            case CONNECT -> connect(frame.id(), Endpoints.decode(frame.a()));
            default -> {
                Link link = frame.kind() == Frame.Kind.CLOSE ? links.remove(frame.id()) : links.get(frame.id());
                if (link != null) {
                    link.receive(frame);
                }
            }
        }
    }

    private void connect(int id, InetSocketAddress target) throws IOException {
        InetAddress host = target.getAddress();
        String text = host.getHostAddress() + ":" + target.getPort();
        if (text.equals(NameServer.ENDPOINT)) {
            links.put(id, new NameServer(this, id));
            send(new Frame(Frame.Kind.CONNECT, id, 0, Endpoints.encode(target), 0));
        } else if (host.isLoopbackAddress() || !world.nodeName(host).equals(host.getHostAddress())) {
            add(id, SocketChannel.open(StandardProtocolFamily.INET)).connect(target);
        } else {
            throw server.refuse("a connection to [" + text + "], which is not the address of a node,",
                    "configure the server with the name of a node, or first create a node with that address");
        }
    }

    /** Hands a new client of a listener to the server. */
    void accepted(int listener, SocketChannel client) throws IOException {
        int id = --lastAccepted;
        var peer = (InetSocketAddress) client.getRemoteAddress();
        send(new Frame(Frame.Kind.ACCEPT, id, Endpoints.encode(peer), Endpoints.encode(client.getLocalAddress()),
                listener));
        conversations.open(id, world.nodeName(peer.getAddress()) + "#" + -id);
        add(id, client).proceed();
    }

    private Connection add(int id, SocketChannel channel) throws IOException {
        var connection = new Connection(this, id, channel);
        links.put(id, connection);
        return connection;
    }

    /** Queues a frame for the server's next step. */
    void send(Frame frame) {
        input.add(frame);
        if (frame.kind() == Frame.Kind.CLOSE) {
            links.remove(frame.id());
        }
    }

    /** Closes a socket at once. The JDK would wait until the selector has dropped its key. */
    void close(SelectionKey key) throws IOException {
        key.channel().close();
        selector.selectNow(new ArrayList<SelectionKey>()::add);
    }
}

package dev.detsim.postgres;

import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.core.access.WorldAccess.SlowStatements;
import dev.detsim.postgres.server.Server;
import dev.detsim.postgres.server.Settings;
import dev.detsim.servers.common.Overlaps;
import dev.detsim.servers.common.RealCalls;
import dev.detsim.servers.common.StopHook;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The simulated side of a server. When its node is killed, the real backends simply get no further steps. The node's next process then
 * stops the real server without a checkpoint, and starts it again. A stop of the node is a fast shutdown, as in the official
 * Docker image.
 */
final class ServerNode {
    static final int PORT = 5432;
    private static final int BACKLOG = 200;

    final Sim sim;
    final Node node;
    final SlowStatements slowStatements;
    final RealCalls real;
    final Server server;
    final Overlaps overlaps = new Overlaps();
    private final CountDownLatch listening = new CountDownLatch(1);
    /** Only one simulated thread runs at a time, and this class has no scheduling points, so the list needs no lock. */
    private final List<Session> sessions = new ArrayList<>();
    private int accepted;

    ServerNode(Sim sim, String name, Path template, Settings settings) {
        this.sim = sim;
        real = realCalls(sim);
        node = sim.node(name);
        real.world().usesRealFiles(node);
        slowStatements = real.world().slowStatements(node);
        server = real.get(() -> new Server(template, settings));
        sim.onEnd(server::close);
    }

    static RealCalls realCalls(Sim sim) {
        return new RealCalls(sim, "PostgreSQL", PostgresException::new);
    }

    /** Starts the server, and waits until it listens. */
    void start() throws InterruptedException {
        node.main(this::serve).start();
        listening.await();
    }

    private void serve() throws IOException, InterruptedException {
        sessions.clear();
        long seed = ThreadLocalRandom.current().nextLong();
        long started = wallMicros();
        real.getOrFail(() -> server.start(seed, started));
        try (var listener = new ServerSocket(PORT, BACKLOG)) {
            closeOnStop(listener);
            listening.countDown();
            accept(listener);
        }
        List<Session> open = List.copyOf(sessions);
        open.forEach(Session::terminate);
        for (Session session : open) {
            session.join();
        }
        real.getOrFail(server::stop);
    }

    /** Makes a stop of the node close the listener, and wait for the calling thread. */
    private static void closeOnStop(ServerSocket listener) throws IOException {
        // Saved plans name a place by its method. A method reference would move the close out of this one.
        if (!StopHook.install(() -> listener.close(), () -> {})) {
            listener.close();
        }
    }

    /** Starts a session for each client, until the listener is closed. */
    private void accept(ServerSocket listener) throws IOException {
        try {
            while (true) {
                var client = listener.accept();
                var session =
                        new Session(this, client, real.world().nodeName(client.getInetAddress()) + "#" + ++accepted);
                sessions.add(session);
                session.start();
            }
        } catch (SocketException e) {
            if (!listener.isClosed()) {
                throw e;
            }
        }
    }

    /** Returns the time of the caller's node, in microseconds since 1970. */
    static long wallMicros() {
        return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
    }

    /** Lets the backend with this process ID run, because another one has granted it a lock, notified it or canceled its statement. */
    void wake(int processId) {
        for (Session session : sessions) {
            if (session.processId() == processId) {
                session.wake();
                return; // other threads may have changed the list meanwhile
            }
        }
    }

    void ended(Session session) {
        sessions.remove(session);
    }

    boolean isIdle() {
        return sessions.isEmpty();
    }

    /** Shuts an idle server down cleanly, and returns its data directory. */
    Path keep() {
        return real.get(server::keep);
    }
}

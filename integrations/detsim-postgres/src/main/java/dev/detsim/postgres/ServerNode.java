package dev.detsim.postgres;

import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.postgres.events.Overlaps;
import dev.detsim.postgres.server.Server;
import dev.detsim.postgres.server.Settings;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The simulated side of a server. When its node is killed, the real backends simply get no further steps. The node's next process then
 * stops the real server without a checkpoint, and starts it again.
 */
final class ServerNode {
    static final int PORT = 5432;
    private static final int BACKLOG = 200;

    final Sim sim;
    final RealCalls real;
    final Server server;
    final Overlaps overlaps = new Overlaps();
    private final CountDownLatch listening = new CountDownLatch(1);
    /** Only one simulated thread runs at a time, and this class has no scheduling points, so the list needs no lock. */
    private final List<Session> sessions = new ArrayList<>();
    private int accepted;

    ServerNode(Sim sim, Path template, Settings settings) {
        this.sim = sim;
        real = new RealCalls(sim);
        server = real.get(() -> new Server(template, settings));
        sim.onEnd(server::close);
    }

    /** Starts the server on a new node, and waits until it listens. */
    Node start(String name) throws InterruptedException {
        Node node = sim.node(name).main(this::serve).start();
        listening.await();
        return node;
    }

    private void serve() throws IOException {
        sessions.clear();
        long seed = ThreadLocalRandom.current().nextLong();
        long started = wallMicros();
        real.get(() -> server.start(seed, started));
        try (var listener = new ServerSocket(PORT, BACKLOG)) {
            listening.countDown();
            while (true) {
                var client = listener.accept();
                var session =
                        new Session(this, client, real.world().nodeName(client.getInetAddress()) + "#" + ++accepted);
                sessions.add(session);
                session.start();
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

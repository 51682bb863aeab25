package dev.detsim.tests.margins;

import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;

/**
 * The primary of two servers has a session of 3 s at a coordinator, and renews it over TCP with a read timeout of 2 s. The bug: the primary counts
 * the session from the reply.
 */
@SuppressWarnings("AddressSelection") // A node has one address.
final class SessionLease {
    private static final Duration SESSION = Duration.ofSeconds(3);
    private static final Duration SAFETY = Duration.ofMillis(300);
    private static final int TIMEOUT_MILLIS = 2000;
    private static final int PORT = 7000;

    private SessionLease() {
    }

    static void run(Sim sim, boolean hasBug) throws Exception {
        var storage = new SharedStorage();
        var state = new Coordinator(SESSION);
        Node coordinator = sim.node("coordinator").main(() -> coordinate(sim, state)).start();
        List<Node> servers = sim.nodes("n", 2);
        servers.forEach(node -> node.main(() -> {
            var store = new LeasedStore(storage);
            Programs.inBackground(() -> renew(node.name(), store, hasBug));
            store.serve(sim.network().mailbox());
        }).start());
        sim.faults(Faults.swarm(), List.of(servers.get(0), servers.get(1), coordinator));
        LeasedStore.runClients(sim, servers, Duration.ofMillis(500));
    }

    private static void coordinate(Sim sim, Coordinator state) throws IOException {
        var lock = new Object();
        try (var listener = new ServerSocket(PORT)) {
            while (true) {
                Socket socket = listener.accept();
                Programs.inBackground(() -> {
                    try (socket) {
                        while (true) {
                            String candidate = new DataInputStream(socket.getInputStream()).readUTF();
                            boolean isGranted;
                            synchronized (lock) {
                                isGranted = state.grant(candidate, sim.now());
                            }
                            new DataOutputStream(socket.getOutputStream()).writeBoolean(isGranted);
                        }
                    } catch (IOException closed) {
                        // The server connects again.
                    }
                });
            }
        }
    }

    private static void renew(String self, LeasedStore store, boolean hasBug) throws InterruptedException {
        while (true) {
            try (var socket = new Socket()) {
                socket.connect(new InetSocketAddress("coordinator", PORT), TIMEOUT_MILLIS);
                socket.setSoTimeout(TIMEOUT_MILLIS);
                while (true) {
                    long start = System.nanoTime();
                    new DataOutputStream(socket.getOutputStream()).writeUTF(self);
                    if (new DataInputStream(socket.getInputStream()).readBoolean()) {
                        store.holdUntil((hasBug ? System.nanoTime() : start) + SESSION.minus(SAFETY).toNanos());
                    }
                    Thread.sleep(300);
                }
            } catch (IOException broken) {
                Thread.sleep(100);
            }
        }
    }
}

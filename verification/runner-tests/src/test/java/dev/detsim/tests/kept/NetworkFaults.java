package dev.detsim.tests.kept;

import static dev.detsim.tests.kept.Workers.check;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/** Protocols that break under faults. Saved plans depend on this code; see {@link Workers}. */
@SuppressWarnings("AddressSelection") // A node has one address.
final class NetworkFaults {
    private static final int PORT = 7000;
    private final Set<Integer> charged = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isViolated = new AtomicBoolean();

    private static void runUnder(Sim sim, Faults faults, Node... nodes) throws InterruptedException {
        sim.faults(faults.quorum(0), List.of(nodes));
        Thread.sleep(3_000);
        sim.heal();
    }

    /** The client retries a payment whose reply is late or lost. */
    @Simulation(seeds = 1_000)
    void chargesOnce(Sim sim) throws InterruptedException {
        Node bank = sim.node("bank").main(this::acceptPayments).start();
        Node shop = sim.node("shop").main(NetworkFaults::payOrders).start();
        runUnder(sim, Faults.swarm().without(FaultKind.KILL, FaultKind.POWER_OFF), bank, shop);
        check(!isViolated.get(), "an order was charged twice");
    }

    /** The bank is killed between a payment and its reply. */
    @Simulation(seeds = 1_000)
    void chargesOnceAcrossRestarts(Sim sim) throws InterruptedException {
        Node bank = sim.node("bank").main(this::acceptPayments).start();
        sim.node("shop").main(NetworkFaults::payOrders).start();
        runUnder(sim, Faults.swarm().only(FaultKind.KILL), bank);
        check(!isViolated.get(), "an order was charged again after a restart");
    }

    private void acceptPayments() throws IOException {
        try (var listener = new ServerSocket(PORT)) {
            while (true) {
                try (var socket = listener.accept()) {
                    charge(socket);
                } catch (IOException e) {
                    System.out.println("no payment: " + e.getMessage());
                }
            }
        }
    }

    private void charge(Socket socket) throws IOException {
        int order = socket.getInputStream().read();
        if (order >= 0 && !charged.add(order)) {
            isViolated.set(true);
        }
        socket.getOutputStream().write(1);
    }

    private static void payOrders() throws InterruptedException {
        int order = 0;
        while (order < 20) {
            Thread.sleep(150);
            order += pay(order) ? 1 : 0;
        }
    }

    private static boolean pay(int order) {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress("bank", PORT), 500);
            socket.setSoTimeout(500);
            socket.getOutputStream().write(order);
            return socket.getInputStream().read() == 1;
        } catch (IOException e) {
            return false;
        }
    }

    /** The standby takes over after a second without heartbeats, although the primary is alive. */
    @Simulation(seeds = 1_000)
    void hasOnePrimary(Sim sim) throws InterruptedException {
        Node standby = sim.node("standby").main(this::watchHeartbeats).start();
        Node primary = sim.node("primary").main(() -> sendVersions("standby", 100)).start();
        runUnder(sim, Faults.swarm().only(FaultKind.PARTITION, FaultKind.PARTITION_ONE_WAY), primary, standby);
        check(!isViolated.get(), "there are two primaries");
    }

    private void watchHeartbeats() throws IOException {
        try (var socket = new DatagramSocket(PORT)) {
            socket.setSoTimeout(1_000);
            while (true) {
                socket.receive(new DatagramPacket(new byte[1], 1));
            }
        } catch (SocketTimeoutException e) {
            isViolated.set(true);
        }
    }

    /** The replica applies updates in the order of their arrival. */
    @Simulation(seeds = 1_000)
    void appliesUpdatesInOrder(Sim sim) throws InterruptedException {
        Node replica = sim.node("replica").main(this::applyUpdates).start();
        Node primary = sim.node("primary").main(() -> sendVersions("replica", 30)).start();
        runUnder(sim, Faults.swarm().only(FaultKind.REORDERING, FaultKind.LOSS), primary, replica);
        check(!isViolated.get(), "the replica went back to an older version");
    }

    private void applyUpdates() throws IOException {
        try (var socket = new DatagramSocket(PORT)) {
            byte[] update = new byte[1];
            while (true) {
                byte current = update[0];
                socket.receive(new DatagramPacket(update, 1));
                if (update[0] < current) {
                    isViolated.set(true);
                }
            }
        }
    }

    private static void sendVersions(String peer, long intervalMillis) throws IOException, InterruptedException {
        try (var socket = new DatagramSocket()) {
            for (int version = 1; version <= 100; version++) {
                Thread.sleep(intervalMillis);
                socket.send(new DatagramPacket(new byte[] {(byte) version}, 1, new InetSocketAddress(peer, PORT)));
            }
        }
    }
}

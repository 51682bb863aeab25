package dev.detsim.tests.exhaustive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A client sends three payments to a server, and retries each after any error. */
class PaymentPrograms {
    private static final int PAYMENTS = 3;
    private static final int PORT = 80;

    private final List<Integer> booked = new CopyOnWriteArrayList<>();

    private void pays(Sim sim, FaultKind kind, boolean isIdempotent, int timeoutMillis) throws Exception {
        sim.node("bank").main(() -> serve(isIdempotent)).start();
        Node app = sim.node("app").main(() -> Thread.sleep(Long.MAX_VALUE)).start();
        Thread.sleep(10);
        sim.faults(Faults.swarm().only(kind), List.of(app));
        for (int id = 0; id < PAYMENTS; id++) {
            int payment = id;
            app.call(() -> pay(payment, timeoutMillis));
        }
        sim.heal();
        assertThat(booked).as("the payments").hasSize(PAYMENTS);
    }

    private void serve(boolean isIdempotent) throws IOException {
        try (var server = new ServerSocket(PORT)) {
            while (true) {
                try (var socket = server.accept()) {
                    socket.setSoTimeout(500);
                    int id = socket.getInputStream().read();
                    if (id >= 0 && !(isIdempotent && booked.contains(id))) {
                        booked.add(id);
                    }
                    socket.getOutputStream().write(id);
                } catch (SocketException | SocketTimeoutException e) {
                    // The client retries.
                }
            }
        }
    }

    private static int pay(int id, int timeoutMillis) throws InterruptedException {
        for (int attempts = 1;; attempts++) {
            try (var socket = new Socket(InetAddress.getAllByName("bank")[0], PORT)) {
                socket.setSoTimeout(timeoutMillis);
                socket.getOutputStream().write(id);
                if (socket.getInputStream().read() == id) {
                    return attempts;
                }
            } catch (IOException e) {
                Thread.sleep(100);
            }
        }
    }

    @Simulation(seeds = 1, enumerate = "faults")
    void paysTwice(Sim sim) throws Exception {
        pays(sim, FaultKind.RESET, false, 1000);
    }

    @Simulation
    void paysTwiceUnderSeeds(Sim sim) throws Exception {
        pays(sim, FaultKind.RESET, false, 1000);
    }

    @Simulation(seeds = 1, enumerate = "faults")
    void paysOnce(Sim sim) throws Exception {
        pays(sim, FaultKind.RESET, true, 1000);
    }

    @Simulation(seeds = 1, enumerate = "faults")
    void waitsForEver(Sim sim) throws Exception {
        pays(sim, FaultKind.SILENT_CONNECTION, true, 0);
    }

    @Simulation(seeds = 1, enumerate = "faults")
    void timesOut(Sim sim) throws Exception {
        pays(sim, FaultKind.SILENT_CONNECTION, true, 1000);
    }
}

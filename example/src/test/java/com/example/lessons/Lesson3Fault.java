package com.example.lessons;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;

/**
 * Lesson 3: faults. A client retries a payment if the bank does not answer.
 *
 * <p>{@code mvn test -Dtest=Lesson3Fault} runs both tests. Expect {@code broken} to fail and {@code fixed} to pass.
 * If a network partition blocks the confirmation, the bank receives both the original payment and the retry.
 */
class Lesson3Fault {
    private final Set<Integer> known = new HashSet<>();
    private final AtomicInteger balance = new AtomicInteger();

    @Simulation
    void broken(Sim sim) throws Exception {
        payTen(sim, payment -> true);
    }

    @Simulation
    void fixed(Sim sim) throws Exception {
        payTen(sim, known::add);
    }

    private void payTen(Sim sim, IntPredicate isNew) throws Exception {
        var bank = sim.node("bank").main(() -> serve(isNew)).start();
        sim.faults(Faults.swarm().only(FaultKind.PARTITION), List.of(bank));
        for (int payment = 0; payment < 10; payment++) {
            while (!isConfirmed(payment)) {
                Thread.sleep(100);
            }
        }
        assertEquals(10, balance.get());
    }

    private void serve(IntPredicate isNew) throws IOException {
        try (var server = new ServerSocket(7000)) {
            while (true) {
                try (var client = server.accept()) {
                    balance.addAndGet(isNew.test(client.getInputStream().read()) ? 1 : 0);
                    client.getOutputStream().write(1);
                }
            }
        }
    }

    private static boolean isConfirmed(int payment) {
        try (var socket = new Socket("bank", 7000)) {
            socket.setSoTimeout(500);
            socket.getOutputStream().write(payment);
            return socket.getInputStream().read() == 1;
        } catch (IOException noAnswer) {
            return false;
        }
    }
}

package com.example.payments;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;

class PaymentsTest {
    private final HttpClient client = HttpClient.newHttpClient();

    @Simulation(seeds = 10)
    void chargesEachOrderOnce(Sim sim) throws Exception {
        Node payments = sim.node("payments").main(Payments.class, "--spring.config.name=payments").start();
        assertEquals("1", pay(1)); // retries until the service is up

        sim.faults(Faults.swarm().only(FaultKind.PARTITION, FaultKind.PAUSE), List.of(payments));
        for (int order = 2; order <= 20; order++) {
            assertEquals(Integer.toString(order), pay(order));
            Thread.sleep(100);
        }
    }

    private String pay(int order) throws InterruptedException {
        var request = HttpRequest.newBuilder(URI.create("http://payments:8081/pay/" + order))
                .timeout(Duration.ofMillis(500)).POST(BodyPublishers.noBody()).build();
        while (true) {
            try {
                return client.send(request, BodyHandlers.ofString()).body();
            } catch (IOException noAnswer) {
                Thread.sleep(100);
            }
        }
    }
}

package dev.detsim.tests.record;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;

/** Programs whose reports must name a cause. The name is not that of a test: {@link CausesTest} runs them. */
class CausePrograms {
    private final List<String> stored = new CopyOnWriteArrayList<>();
    private volatile boolean isOpen;

    @Simulation(seeds = 400)
    @SuppressWarnings("StringCaseLocaleUsage") // This is the bug.
    void needsTurkish() {
        assertEquals("title", "TITLE".toLowerCase());
    }

    @Simulation(seeds = 2)
    void needsTheLastDayOfAMonth() {
        var today = LocalDate.now(ZoneOffset.UTC);
        assertEquals(today.getMonth(), today.plusDays(1).getMonth());
    }

    @Simulation(seeds = 2)
    void pollsForEver() throws InterruptedException {
        var pool = Executors.newFixedThreadPool(2, task -> new Thread(task, "pooled"));
        pool.execute(() -> stored.add("warm"));
        var poller = new Thread(this::awaitOpen, "poller");
        poller.start();
        poller.join(5_000);
        assertEquals(Thread.State.TERMINATED, poller.getState());
    }

    private void awaitOpen() {
        while (!isOpen) {
            LockSupport.parkNanos(50_000_000);
        }
    }

    @Simulation
    void retriesAnOrder(Sim sim) throws Exception {
        Node server = sim.node("server").main(this::serve).start();
        Thread.sleep(100);
        sim.faults(Faults.swarm().only(FaultKind.REORDERING), List.of(server));
        var client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        for (int i = 10; i < 20; i++) {
            submit(client, "order-" + i);
            Thread.sleep(200);
        }
        for (String order : stored) {
            assertEquals(1, Collections.frequency(stored, order), "copies of \"" + order + "\"");
        }
    }

    private static void submit(HttpClient client, String order) throws InterruptedException {
        var request = HttpRequest.newBuilder(URI.create("http://server:8080/orders")).timeout(Duration.ofMillis(500))
                .POST(HttpRequest.BodyPublishers.ofString(order)).build();
        while (true) {
            try {
                client.send(request, HttpResponse.BodyHandlers.discarding());
                return;
            } catch (IOException e) {
                Thread.sleep(100);
            }
        }
    }

    private void serve() throws IOException {
        var server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.createContext("/orders", exchange -> {
            try (exchange) {
                stored.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
                exchange.sendResponseHeaders(200, -1);
            }
        });
        server.setExecutor(Executors.newFixedThreadPool(4));
        server.start();
    }
}

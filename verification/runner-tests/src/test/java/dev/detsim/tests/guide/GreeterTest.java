package dev.detsim.tests.guide;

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
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

class GreeterTest {
    private final HttpClient client = HttpClient.newHttpClient();

    @Simulation(seeds = 20)
    void answersAgainAfterAKill(Sim sim) throws Exception {
        Node server = sim.node("server").main(GreeterTest::serve).start().awaitPort(8080, Duration.ofSeconds(10));
        sim.eventually("a greeting", Duration.ofSeconds(10), this::isGreeted);

        server.kill();
        Thread.sleep(300_000); // five minutes of virtual time
        server.start();
        sim.eventually("a greeting after the restart", Duration.ofSeconds(10), this::isGreeted);
    }

    @Simulation(seeds = 3)
    void recoversInEveryEpisode(Sim sim) throws Exception {
        Node server = sim.node("server").main(GreeterTest::serve).start();
        sim.episodes(5, number -> {
            sim.faults(Faults.swarm().only(FaultKind.KILL, FaultKind.PAUSE).withLongOutages(), List.of(server));
            Thread.sleep(60_000);
            sim.heal();
            sim.eventually("a greeting in episode " + number, Duration.ofSeconds(10), this::isGreeted);
        });
    }

    static void serve() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write("hello".getBytes(StandardCharsets.UTF_8));
            }
        });
        server.start();
    }

    boolean isGreeted() {
        var request = HttpRequest.newBuilder(URI.create("http://server:8080/")).timeout(Duration.ofSeconds(1)).build();
        try {
            return client.send(request, BodyHandlers.ofString()).body().equals("hello");
        } catch (IOException | InterruptedException noAnswer) {
            return false;
        }
    }
}

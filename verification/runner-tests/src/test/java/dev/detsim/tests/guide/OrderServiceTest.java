package dev.detsim.tests.guide;

import com.sun.net.httpserver.HttpServer;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import dev.detsim.workload.SetWorkload;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;

class OrderServiceTest {
    @Simulation(seeds = 20)
    void keepsEveryAcceptedOrder(Sim sim) throws Exception {
        Node server = sim.node("server").main(OrderServiceTest::serve).start().awaitPort(8080, Duration.ofSeconds(10));
        HttpClient http = HttpClient.newHttpClient();
        sim.faults(Faults.swarm(), List.of(server));

        new SetWorkload(client -> new SetWorkload.Client() {
            @Override
            public void add(long order) throws Exception {
                request(http, "PUT", "/" + order);
            }

            @Override
            public List<Long> read() throws Exception {
                return request(http, "GET", "/").lines().map(Long::valueOf).toList();
            }
        }).run(sim);
    }

    static String request(HttpClient http, String method, String path) throws Exception {
        var request = HttpRequest.newBuilder(URI.create("http://server:8080" + path))
                .method(method, BodyPublishers.noBody()).build();
        var response = http.send(request, BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IOException("status " + response.statusCode());
        }
        return response.body();
    }

    /** The service under test, with one file for each order. Replace it with your own main class. */
    static void serve() throws IOException {
        Path orders = Files.createDirectories(Path.of("orders"));
        fsync(Path.of("."));
        HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.createContext("/", exchange -> {
            if (exchange.getRequestMethod().equals("PUT")) {
                Files.writeString(orders.resolve(exchange.getRequestURI().getPath().substring(1)), "");
            }
            try (exchange; var files = Files.list(orders)) {
                var names = files.map(file -> file.getFileName().toString()).toList();
                fsync(orders); // remove this line to see the test fail
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(String.join("\n", names).getBytes(StandardCharsets.UTF_8));
            }
        });
        server.setExecutor(Executors.newCachedThreadPool());
        server.start();
    }

    static void fsync(Path directory) throws IOException {
        try (var channel = FileChannel.open(directory)) {
            channel.force(true);
        }
    }
}

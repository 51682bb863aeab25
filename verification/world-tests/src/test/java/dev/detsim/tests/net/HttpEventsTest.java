package dev.detsim.tests.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.detsim.RunResult;
import dev.detsim.Sim;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.RecordingPlan;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Events show the request lines and status lines that the JDK's HTTP client and server exchange. */
class HttpEventsTest {
    private static final String DECOY = "GET /decoy HTTP/1.1\r\n\r\n";

    /** Echoes a request's body in chunks, and has no other resource. */
    private static void serve() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                byte[] body = exchange.getRequestBody().readAllBytes();
                exchange.sendResponseHeaders(body.length == 0 ? 404 : 200, body.length == 0 ? -1 : 0);
                if (body.length > 0) {
                    exchange.getResponseBody().write(body);
                }
            }
        });
        server.start();
    }

    private static void exchange(Sim sim) throws IOException, InterruptedException {
        sim.node("shop").main(HttpEventsTest::serve).start();
        Thread.sleep(100);
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpRequest post =
                    HttpRequest.newBuilder(URI.create("http://shop:8080/echo")).header("Authorization", "secret")
                            .POST(BodyPublishers.ofString(DECOY)).build();
            assertThat(client.send(post, BodyHandlers.ofString(UTF_8)).body()).isEqualTo(DECOY);
            HttpRequest get = HttpRequest.newBuilder(URI.create("http://shop:8080/orders?id=7")).build();
            assertThat(client.send(get, BodyHandlers.discarding()).statusCode()).isEqualTo(404);
        }
    }

    @Test
    void recordedRunsShowRequestsAndStatusesAndKeepTheirHash(@TempDir Path directory) throws IOException {
        Path events = directory.resolve("events.tsv");
        RunResult recorded = Worlds.run(RunOptions.of(1).recorded(new RecordingPlan(0, Optional.of(events.toString()))),
                HttpEventsTest::exchange);
        assertThat(recorded.failure()).isEmpty();
        assertThat(recorded.hash()).isEqualTo(Worlds.run(RunOptions.of(1), HttpEventsTest::exchange).hash());
        assertThat(recorded.recording().events()).extracting(event -> event.payload())
                .contains(new Payload.Message(false, "HTTP/1.1 404 Not Found (GET /orders?id=7)", "shop"));

        List<String> lines = Files.readAllLines(events);
        assertThat(lines.stream().filter(line -> line.contains("\tNETWORK\t") && line.contains("HTTP/"))
                .map(line -> line.substring(line.lastIndexOf('\t') + 1))).containsExactly(
                        "sends POST /echo HTTP/1.1 to shop", "receives POST /echo HTTP/1.1 from test",
                        "sends HTTP/1.1 200 OK (POST /echo) to test", "receives HTTP/1.1 200 OK (POST /echo) from shop",
                        "sends GET /orders?id=7 HTTP/1.1 to shop", "receives GET /orders?id=7 HTTP/1.1 from test",
                        "sends HTTP/1.1 404 Not Found (GET /orders?id=7) to test",
                        "receives HTTP/1.1 404 Not Found (GET /orders?id=7) from shop");
        assertThat(lines).anyMatch(line -> line.contains("\tPACKET\tshop\t") && line.contains("POST /echo HTTP/1.1, "))
                .anyMatch(line -> line.contains("\tPACKET\t") && line.contains("body \"") && line.contains("decoy"))
                .noneMatch(line -> line.contains("secret") || line.replaceFirst("body \".*", "").contains("decoy"));
    }
}

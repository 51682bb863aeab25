package dev.detsim.tests.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.detsim.CallHold;
import dev.detsim.RunResult;
import dev.detsim.Sim;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A script with the JDK's HTTP client and server. */
@Tag("slow")
class HttpHoldTest {
    private static void serve(List<String> orders) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(80), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                orders.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
                exchange.sendResponseHeaders(204, -1);
            }
        });
        server.start();
    }

    private static CompletableFuture<HttpResponse<Void>> order(HttpClient client, String item) {
        return client.sendAsync(
                HttpRequest.newBuilder(URI.create("http://shop/orders")).POST(BodyPublishers.ofString(item)).build(),
                BodyHandlers.discarding());
    }

    private static void script(Sim sim) throws Exception {
        var orders = new CopyOnWriteArrayList<String>();
        sim.node("shop").main(() -> serve(orders)).start().awaitPort(80, Duration.ofMinutes(1));
        HttpClient client = HttpClient.newHttpClient();
        order(client, "plums").get();

        CallHold request = sim.network().calls("POST /orders").holdNext();
        var pears = order(client, "pears");
        request.await();
        CallHold reply = sim.network().calls("POST /orders").holdNextReply();
        var figs = order(client, "figs");
        assertThat(reply.await().status()).contains("204");
        reply.drop();
        assertThatThrownBy(figs::get).hasCauseInstanceOf(IOException.class);
        request.release();
        assertThat(pears.get().statusCode()).isEqualTo(204);
        assertThat(orders).containsExactly("plums", "figs", "pears");
    }

    @Test
    void everySeedFollowsTheScriptWhetherOrNotItIsRecorded() {
        for (long seed = 0; seed < 8; seed++) {
            RunResult run = Worlds.run(RunOptions.of(seed), HttpHoldTest::script);
            assertThat(run.failure()).isEmpty();
            assertThat(Worlds.run(RunOptions.of(seed).recorded(), HttpHoldTest::script).hash()).isEqualTo(run.hash());
        }
    }
}

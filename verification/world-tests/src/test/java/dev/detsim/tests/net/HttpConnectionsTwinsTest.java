package dev.detsim.tests.net;

import static dev.detsim.tests.net.Channels.of;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which requests share a connection, and when it ends, with the JDK's own clients and server. */
class HttpConnectionsTwinsTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    /** Answers with the status that the path names, and remembers who asked. */
    private static final class Server implements AutoCloseable {
        final List<Integer> ports = Collections.synchronizedList(new ArrayList<>());
        final List<String> upgrades = Collections.synchronizedList(new ArrayList<>());
        private final HttpServer server = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0);

        Server() throws IOException {
            server.createContext("/", this::answer);
            server.start();
        }

        private void answer(HttpExchange exchange) throws IOException {
            ports.add(exchange.getRemoteAddress().getPort());
            upgrades.add(exchange.getRequestMethod() + " " + exchange.getRequestHeaders().getFirst("Upgrade"));
            int status = Integer.parseInt(exchange.getRequestURI().getPath().substring(1));
            if (status == 0) {
                throw new IllegalStateException("thrown by a handler");
            }
            exchange.sendResponseHeaders(status, 4);
            exchange.getResponseBody().write(new byte[4]);
            exchange.close();
        }

        URI uri(int status) {
            return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/" + status);
        }

        /** How many connections the requests so far took. */
        long connections() {
            return ports.stream().distinct().count();
        }

        @Override
        public void close() {
            server.stop(0);
        }
    }

    @TwinTest(seeds = 3)
    void requestsInTurnShareAConnectionWhateverTheStatus(Seen seen) throws Exception {
        try (Server server = new Server(); HttpClient client = HttpClient.newHttpClient()) {
            for (int status : new int[] {200, 404, 500, 200}) {
                HttpRequest request = HttpRequest.newBuilder(server.uri(status)).build();
                seen.answer(client.send(request, BodyHandlers.ofByteArray()).body().length);
            }
            client.send(HttpRequest.newBuilder(server.uri(200)).POST(BodyPublishers.ofString("x")).build(),
                    BodyHandlers.discarding());
            seen.answer(server.connections() + " " + server.upgrades);
        }
    }

    @Tag("slow")
    @TwinTest(seeds = 3)
    void handlersThatThrowCloseTheConnection(Seen seen) throws Exception {
        try (Server server = new Server(); HttpClient client = HttpClient.newHttpClient()) {
            HttpRequest request =
                    HttpRequest.newBuilder(server.uri(0)).POST(BodyPublishers.ofString("x")).build();
            seen.answer(of(() -> client.send(request, BodyHandlers.ofString()).statusCode()));
        }
    }

    @TwinTest(seeds = 3)
    void urlConnectionsAreReusedOnceTheirBodyWasRead(Seen seen) throws Exception {
        for (int status : new int[] {200, 404}) {
            for (boolean reads : new boolean[] {true, false}) {
                try (Server server = new Server()) {
                    for (int i = 0; i < 3; i++) {
                        ask(server.uri(status), reads);
                    }
                    seen.answer(status + " " + reads + " " + server.connections());
                }
            }
        }
    }

    private static void ask(URI uri, boolean reads) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
        InputStream body =
                connection.getResponseCode() < 400 ? connection.getInputStream() : connection.getErrorStream();
        if (reads) {
            body.readAllBytes();
        }
    }

    /** Measured on Linux: 39 to 40 seconds, which no test waits for in real time. */
    @Test
    void theServerClosesWhoIsSilent() {
        assertThat(Worlds.run(RunOptions.of(1), sim -> {
            try (Server server = new Server()) {
                Duration began = sim.now();
                try (Socket socket = new Socket(LOOPBACK, server.uri(0).getPort())) {
                    assertThat(socket.getInputStream().read()).isEqualTo(-1);
                }
                assertThat(sim.now().minus(began)).isBetween(Duration.ofSeconds(30), Duration.ofSeconds(41));
            }
        }).failure()).isEmpty();
    }
}

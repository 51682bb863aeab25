package dev.detsim.tests.environment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.detsim.Node;
import dev.detsim.Sim;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the JDK reads of a property when it initialises a class has a value in each process, whoever came first in the JVM. */
class StartSettingsTest {
    private static final int PORT = 80;
    private static final int HUNG_UP = -1;

    @Test
    void eachNodeWaitsAsLongAsItsPropertySays() {
        List<Long> waited = new ArrayList<>();
        World.run(1, sim -> {
            try (ServerSocket _ = new ServerSocket(PORT)) { // which answers nobody
                for (String millis : List.of("1000", "5000", "3000")) {
                    Node client =
                            World.started(sim, "client" + millis).property("sun.net.client.defaultReadTimeout", millis);
                    client.restart();
                    waited.add(client.call(StartSettingsTest::secondsUntilTimeout));
                }
            }
        });
        assertThat(waited).containsExactly(1L, 5L, 3L);
    }

    private static long secondsUntilTimeout() throws IOException {
        long begin = System.nanoTime();
        try {
            URI.create("http://test/").toURL().openConnection().getInputStream().close();
            return -1;
        } catch (SocketTimeoutException expected) {
            return Duration.ofNanos(System.nanoTime() - begin).toSeconds();
        }
    }

    @Test
    void anIdleConnectionIsKeptAsLongAsThePropertyOfItsProcessSays() {
        List<Long> kept = new ArrayList<>();
        for (String seconds : List.of("10", "2")) {
            World.run(1, sim -> kept.add(secondsKept(sim, seconds)));
        }
        // The JDK counts from the last full second.
        assertThat(kept.get(0)).isBetween(9L, 13L);
        assertThat(kept.get(1)).isBetween(1L, 5L);
    }

    /** The server sees the end of the connection after its only answer. */
    private static long secondsKept(Sim sim, String seconds) throws Exception {
        Node client = sim.node("client").property("jdk.httpclient.keepalive.timeout", seconds).main(() -> {
            HttpClient http = HttpClient.newHttpClient();
            http.send(HttpRequest.newBuilder(URI.create("http://test/")).build(), BodyHandlers.ofString());
            Thread.sleep(Duration.ofDays(1));
        });
        try (ServerSocket server = new ServerSocket(PORT)) {
            client.start();
            try (Socket connection = server.accept()) {
                connection.getInputStream().read();
                connection.getOutputStream().write("HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n".getBytes());
                long answered = System.nanoTime();
                connection.getInputStream().readAllBytes();
                return Duration.ofNanos(System.nanoTime() - answered).toSeconds();
            }
        }
    }

    @Test
    void aServerHasTheLimitsOfItsProcess() {
        List<Integer> answers = new ArrayList<>();
        World.run(1, sim -> {
            for (String most : List.of("5", "200")) {
                Node server = sim.node("server" + most).property("sun.net.httpserver.maxReqHeaders", most)
                        .main(StartSettingsTest::serve).start();
                Thread.sleep(1_000);
                answers.add(statusOfManyHeaders(server.name()));
            }
        });
        assertThat(answers).containsExactly(HUNG_UP, 200);
    }

    private static void serve() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(PORT), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
    }

    private static int statusOfManyHeaders(String host) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://" + host + "/"));
        for (int i = 0; i < 10; i++) {
            request.header("X-Header-" + i, "value");
        }
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(request.build(), BodyHandlers.discarding()).statusCode();
        } catch (IOException e) {
            return HUNG_UP;
        }
    }

    @Test
    void aNodeCannotSetWhatTheWholeJvmReadsOnce() {
        World.run(1, sim -> {
            Node node = sim.node("n");
            assertThatThrownBy(() -> node.property("java.locale.providers", "SPI")).hasMessage(
                    "system property [java.locale.providers] is [SPI]: it cannot be set per node, because the JDK"
                            + " reads it only once. Start the JVM with -Djava.locale.providers=SPI");
        });
    }
}

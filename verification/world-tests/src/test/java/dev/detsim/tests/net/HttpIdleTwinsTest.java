package dev.detsim.tests.net;

import static dev.detsim.tests.net.Channels.of;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.io.IOException;
import java.io.InputStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code Expect: 100-continue}, and connections that end while nobody uses them, with the JDK's HTTP client. */
class HttpIdleTwinsTest {
    private static final String OK = "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok";

    /** What a server does with a connection. */
    private interface Dialogue {
        void hold(Socket client, InputStream in) throws Exception;
    }

    /** Holds the same dialogue on each connection, one after the other. */
    private static final class Server implements AutoCloseable {
        private final ServerSocket socket = Pair.listening();
        private final Dialogue dialogue;
        private final AtomicInteger connections = new AtomicInteger();

        Server(Dialogue dialogue) throws IOException {
            this.dialogue = dialogue;
            Thread.ofPlatform().daemon().start(this::serve);
        }

        private void serve() {
            while (!socket.isClosed()) {
                try (Socket client = socket.accept()) {
                    connections.incrementAndGet();
                    dialogue.hold(client, client.getInputStream());
                } catch (Exception e) {
                    // the client is gone, or the server is closed
                }
            }
        }

        HttpRequest.Builder request() {
            return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + socket.getLocalPort() + "/"))
                    .version(HttpClient.Version.HTTP_1_1);
        }

        HttpRequest post() {
            return request().POST(BodyPublishers.ofString("body")).build();
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    private static void say(Socket client, String text) throws IOException {
        client.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
    }

    private static String head(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = in.read();
            if (next < 0) {
                throw new IOException("the client has closed the connection");
            }
            head.append((char) next);
        }
        return head.toString();
    }

    private static String send(HttpClient client, HttpRequest request) {
        return of(() -> {
            var response = client.send(request, BodyHandlers.ofString());
            return response.statusCode() + " " + response.body();
        });
    }

    private static HttpRequest expecting(Server server) {
        return server.request().expectContinue(true).POST(BodyPublishers.ofString("body")).build();
    }

    @TwinTest(seeds = 3)
    void theBodyFollowsOnceTheServerWantsIt(Seen seen) throws Exception {
        try (Server server = new Server((connection, in) -> {
            seen.answer(head(in).contains("Expect: 100-Continue"));
            say(connection, "HTTP/1.1 100 Continue\r\n\r\n");
            seen.answer(new String(in.readNBytes(4), StandardCharsets.US_ASCII));
            say(connection, OK);
        }); HttpClient client = HttpClient.newHttpClient()) {
            seen.answer(send(client, expecting(server)));
        }
    }

    @TwinTest(seeds = 3)
    void aFinalAnswerSparesTheBody(Seen seen) throws Exception {
        CompletableFuture<Integer> length = new CompletableFuture<>();
        try (Server server = new Server((connection, in) -> {
            head(in);
            say(connection, "HTTP/1.1 417 Expectation Failed\r\nContent-Length: 2\r\n\r\nno");
            connection.shutdownOutput();
            length.complete(in.readAllBytes().length);
        }); HttpClient client = HttpClient.newHttpClient()) {
            seen.answer(send(client, expecting(server)));
            seen.answer(length.get() + " bytes of the body");
        }
    }

    /** Measured on Linux: after five seconds, which no test waits for in real time. */
    @Test
    void theBodyIsSentAnywayWhenTheServerSaysNothing() {
        assertThat(Worlds.run(RunOptions.of(1), sim -> {
            Duration began = sim.now();
            try (Server server = new Server((connection, in) -> {
                head(in);
                in.readNBytes(4);
                say(connection, OK);
            }); HttpClient client = HttpClient.newHttpClient()) {
                assertThat(send(client, expecting(server))).isEqualTo("200 ok");
                assertThat(sim.now().minus(began)).isBetween(Duration.ofSeconds(5), Duration.ofMillis(5_500));
            }
        }).failure()).isEmpty();
    }

    @Tag("slow")
    @TwinTest(seeds = 3)
    void aConnectionThatTheServerHasClosedIsNotUsedAgain(Seen seen) throws Exception {
        try (Server server = new Server((connection, in) -> {
            head(in);
            in.readNBytes(4);
            say(connection, OK);
        }); HttpClient client = HttpClient.newHttpClient()) {
            for (int i = 0; i < 3; i++) {
                seen.answer(send(client, server.post()));
                Channels.letItWait();
            }
            seen.answer(server.connections);
        }
    }

    /**
     * {@code jdk.httpclient.keepalive.timeout}: 30 seconds unless it is set. On Linux it took 29.3 to 30.2 seconds in 16 of 16 cases, and
     * with a time-out of 10 seconds sometimes 13: a client that wakes up a little too early sleeps for another three seconds.
     */
    @Test
    void theClientClosesWhatItHasNotUsedForLong() {
        List<Integer> idle = IntStream.range(0, 20).map(HttpIdleTwinsTest::idle).boxed().toList();
        assertThat(idle).allMatch(millis -> millis >= 29_000 && millis <= 33_100);
        assertThat(idle).filteredOn(millis -> millis <= 30_100).hasSizeGreaterThan(10);
    }

    /** After how many milliseconds a client closes its connection. */
    private static int idle(long seed) {
        AtomicInteger idle = new AtomicInteger();
        assertThat(Worlds.run(RunOptions.of(seed), sim -> {
            try (Server server = new Server((connection, in) -> {
                head(in);
                say(connection, OK);
                Duration began = sim.now();
                assertThat(in.read()).isEqualTo(-1);
                idle.set((int) sim.now().minus(began).toMillis());
            }); HttpClient client = HttpClient.newHttpClient()) {
                assertThat(send(client, server.request().build())).isEqualTo("200 ok");
                Thread.sleep(60_000);
            }
        }).failure()).isEmpty();
        return idle.get();
    }

    /**
     * The server closes an idle connection at the very moment at which the client uses it again. A GET is repeated and always
     * succeeds; a POST may have been done, and fails under some seeds.
     */
    @Tag("slow")
    @Test
    void aRequestMayMeetTheEndOfItsConnection() {
        assertThat(endsOfRaces("GET")).containsExactly("200 ok");
        assertThat(endsOfRaces("POST")).containsExactly("200 ok",
                "java.io.IOException: HTTP/1.1 header parser received no bytes");
    }

    private static TreeSet<String> endsOfRaces(String method) {
        TreeSet<String> ends = new TreeSet<>();
        for (int seed = 1; seed <= 60; seed++) {
            assertThat(Worlds.run(RunOptions.of(seed), sim -> {
                try (Server server = new Server((connection, in) -> {
                    head(in);
                    say(connection, OK);
                    Thread.sleep(1_000);
                }); HttpClient client = HttpClient.newHttpClient()) {
                    HttpRequest request = server.request().method(method, BodyPublishers.noBody()).build();
                    assertThat(send(client, request)).isEqualTo("200 ok");
                    Thread.sleep(1_000);
                    ends.add(send(client, request));
                }
            }).failure()).isEmpty();
        }
        return ends;
    }
}

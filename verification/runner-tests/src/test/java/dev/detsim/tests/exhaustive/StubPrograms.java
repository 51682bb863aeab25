package dev.detsim.tests.exhaustive;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.api.Detsim;
import dev.detsim.junit.Simulation;
import dev.detsim.tests.exhaustive.Checkout.Flaw;
import dev.detsim.tests.exhaustive.Checkout.Transport;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

/** Tests of {@link Checkout} against a stub. The test's own calls never retry, so a fault on one of them fails the test. */
class StubPrograms {
    private final Set<String> charged = new ConcurrentSkipListSet<>();

    @Simulation(seeds = 1, enumerate = "faults")
    void correct() throws Exception {
        chargesTwice(asynchronous(false), Flaw.NONE);
    }

    @Simulation(seeds = 1, enumerate = "faults")
    void blocking() throws Exception {
        chargesTwice(StubPrograms::post, Flaw.NONE);
    }

    @Simulation(seeds = 1, enumerate = "faults")
    void expectsContinue() throws Exception {
        chargesTwice(asynchronous(true), Flaw.NONE);
    }

    @Simulation(seeds = 1, enumerate = "faults")
    void noRetry() throws Exception {
        chargesTwice(asynchronous(false), Flaw.NO_RETRY);
    }

    @Simulation(seeds = 1, enumerate = "faults")
    void newKey() throws Exception {
        chargesTwice(asynchronous(false), Flaw.NEW_KEY);
    }

    @Simulation(seeds = 1, enumerate = "faults")
    void noTimeout() throws Exception {
        chargesTwice(asynchronous(false), Flaw.NO_TIMEOUT);
    }

    @Simulation(seeds = 1, enumerate = "faults")
    void ignoresStatus() throws Exception {
        chargesTwice(asynchronous(false), Flaw.IGNORES_STATUS);
    }

    @Simulation(seeds = 1, enumerate = "faults")
    void newKeyAfterStatus() throws Exception {
        chargesTwice(asynchronous(false), Flaw.NEW_KEY_AFTER_STATUS);
    }

    @Simulation(seeds = 1, enumerate = "faults")
    void behindAServer() throws Exception {
        Transport shared = asynchronous(false);
        URI shop = serve(0, new Checkout(serve(0, this::accept), shared, Flaw.NONE).handler());
        for (int i = 0; i < 2; i++) {
            assertThat(shared.post(shop, Duration.ofMinutes(1))).isEqualTo(204);
        }
        assertThat(charged).hasSize(1);
    }

    @Simulation(seeds = 1, enumerate = "faults")
    void onlyOwnCalls() throws Exception {
        assertThat(post(serve(0, this::accept), Duration.ofSeconds(5))).isEqualTo(204);
    }

    @Simulation(seeds = 1, enumerate = "faults")
    void downloads() throws Exception {
        assertThat(new Catalog(serve(0, StubPrograms::stream), false).download()).isEqualTo("ab");
    }

    @Simulation(seeds = 1, enumerate = "faults")
    void acceptsPart() throws Exception {
        assertThat(new Catalog(serve(0, StubPrograms::stream), true).download()).isEqualTo("ab");
    }

    @Simulation(seeds = 30)
    void onANode(Sim sim) throws Exception {
        chargesRemotely(sim, Flaw.NONE);
    }

    @Simulation(seeds = 30)
    void newKeyOnANode(Sim sim) throws Exception {
        chargesRemotely(sim, Flaw.NEW_KEY_AFTER_STATUS);
    }

    @Simulation(seeds = 1, enumerate = "error-replies")
    void handWrittenStub() throws Exception {
        try (var stub = new ServerSocket(0)) {
            Thread.ofPlatform().daemon().start(() -> answer(stub));
            new Checkout(URI.create("http://localhost:" + stub.getLocalPort()), asynchronous(false), Flaw.NONE)
                    .charge("a");
            Thread.sleep(1000);
        }
    }

    @Simulation(seeds = 30)
    void handWrittenServer(Sim sim) throws Exception {
        Node provider = sim.node("provider").main(() -> answer(new ServerSocket(80))).start();
        Thread.sleep(1000);
        sim.faults(Faults.swarm().only(FaultKind.ERROR_REPLY), List.of(provider));
        Transport transport = asynchronous(false);
        for (int order = 0; order < 10; order++) {
            new Checkout(URI.create("http://provider"), transport, Flaw.NONE).charge("order");
            Thread.sleep(100);
        }
    }

    @Simulation(seeds = 30)
    void clientWritesLate(Sim sim) throws Exception {
        Node provider = sim.node("provider").main(() -> answer(new ServerSocket(80))).start();
        Thread.sleep(1000);
        sim.faults(Faults.swarm().only(FaultKind.ERROR_REPLY), List.of(provider));
        for (int order = 0; order < 10; order++) {
            try (var socket = new Socket(InetAddress.getAllByName("provider")[0], 80)) {
                Thread.sleep(1000);
                socket.getOutputStream().write("POST / HTTP/1.1\r\nContent-Length: 0\r\n\r\n".getBytes(US_ASCII));
                String status = new String(socket.getInputStream().readNBytes(12), US_ASCII);
                socket.getInputStream().readAllBytes();
                assertThat(status).isIn("HTTP/1.1 204", "HTTP/1.1 504");
                Detsim.sometimes(status.endsWith("504"), "a gateway timeout");
            }
        }
    }

    @Simulation(seeds = 3)
    void serverWritesFirst(Sim sim) throws Exception {
        Node greeter = sim.node("greeter").main(() -> {
            try (var server = new ServerSocket(25); var socket = server.accept()) {
                socket.getOutputStream().write(7);
            }
        }).start();
        Thread.sleep(1000);
        sim.faults(Faults.swarm().only(FaultKind.ERROR_REPLY, FaultKind.CLOCK_JUMP), List.of(greeter));
        try (var socket = new Socket(InetAddress.getAllByName("greeter")[0], 25)) {
            assertThat(socket.getInputStream().read()).isEqualTo(7);
        }
    }

    /** Throws if a client closes its connection without a request. */
    private static void answer(ServerSocket server) {
        while (!server.isClosed()) {
            try (var socket = server.accept()) {
                assertThat(socket.getInputStream().read()).isEqualTo('P');
                socket.getOutputStream()
                        .write("HTTP/1.1 204 No Content\r\nConnection: close\r\n\r\n".getBytes(US_ASCII));
                socket.shutdownOutput();
                socket.getInputStream().readAllBytes();
            } catch (IOException _) {
                // An injected reset ends only this connection.
            }
        }
    }

    private void chargesRemotely(Sim sim, Flaw flaw) throws Exception {
        Node provider =
                sim.node("provider").main(() -> serve(80, this::accept)).start().awaitPort(80, Duration.ofSeconds(5));
        sim.faults(Faults.swarm().only(FaultKind.ERROR_REPLY), List.of(provider));
        for (int order = 0; order < 5; order++) {
            new Checkout(URI.create("http://provider"), StubPrograms::post, flaw).charge("order" + order);
            Thread.sleep(100);
        }
        assertThat(charged).hasSize(5);
    }

    /** The test and the application take turns on one pooled connection. */
    private void chargesTwice(Transport transport, Flaw flaw) throws Exception {
        URI stub = serve(0, this::accept);
        for (String order : List.of("a", "b")) {
            assertThat(transport.post(stub.resolve("/setup"), Duration.ofSeconds(5))).isEqualTo(204);
            new Checkout(stub, transport, flaw).charge(order);
        }
        assertThat(charged).containsExactly("/a", "/b", "/setup");
    }

    private void accept(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getRequestBody().readAllBytes();
            charged.add(exchange.getRequestURI().getPath());
            exchange.sendResponseHeaders(204, -1);
        }
    }

    private static void stream(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(200, 0);
            for (char part : "ab".toCharArray()) {
                exchange.getResponseBody().write(part);
                exchange.getResponseBody().flush();
                LockSupport.parkNanos(50_000_000);
            }
        }
    }

    private static URI serve(int port, HttpHandler handler) throws IOException {
        var server = HttpServer.create(new InetSocketAddress(port), 0, "/", handler);
        server.start();
        return URI.create("http://localhost:" + server.getAddress().getPort());
    }

    private static Transport asynchronous(boolean expectsContinue) {
        var client = HttpClient.newHttpClient();
        return (target, timeout) -> {
            try {
                return client.sendAsync(HttpRequest.newBuilder(target).timeout(timeout).expectContinue(expectsContinue)
                        .POST(HttpRequest.BodyPublishers.ofString("10 EUR")).build(),
                        HttpResponse.BodyHandlers.discarding())
                        .get(timeout.toSeconds(), TimeUnit.SECONDS).statusCode();
            } catch (ExecutionException | TimeoutException e) {
                throw new IOException(e);
            }
        };
    }

    private static int post(URI target, Duration timeout) throws IOException {
        var connection = (HttpURLConnection) target.toURL().openConnection();
        connection.setReadTimeout((int) timeout.toMillis());
        connection.setDoOutput(true);
        connection.setChunkedStreamingMode(100);
        try (var body = connection.getOutputStream()) {
            body.write(new byte[300]);
        }
        return connection.getResponseCode();
    }
}

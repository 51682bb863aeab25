package dev.detsim.tests.verdict;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Plain tests that check no effect. Each drives one of the {@link EffectPrograms}. */
final class EffectSamples {
    private final CountDownLatch events = new CountDownLatch(1);
    private final ExecutorService pool = Executors.newSingleThreadExecutor();
    private final EffectPrograms service = new EffectPrograms(HttpClient.newHttpClient(), stub(), stub());

    private URI stub() {
        try {
            var server = HttpServer.create(new InetSocketAddress(0), 0);
            server.createContext("/", exchange -> {
                exchange.getRequestBody().readAllBytes();
                exchange.sendResponseHeaders(204, -1);
                exchange.close();
                if (exchange.getRequestURI().getPath().equals("/events")) {
                    events.countDown();
                }
            });
            server.start();
            return URI.create("http://localhost:" + server.getAddress().getPort());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The comparison must come before it. */
    @AfterEach
    void stop() {
        pool.shutdownNow();
    }

    @Test
    void single() {
        service.single();
    }

    @Test
    void dualWrite() {
        service.dualWrite();
    }

    @Test
    void goesOnWithGeneratedValues() {
        service.goesOnWithGeneratedValues();
    }

    @Test
    void countsItsFailure() {
        service.countsItsFailure();
    }

    @Test
    void swallows() {
        service.swallows();
    }

    @Test
    void forgets() {
        service.forgets();
    }

    @Test
    void retriesWithoutKey() {
        service.retriesWithoutKey();
    }

    @Test
    void retriesWithANewClient() {
        service.withNewClient().retriesWithoutKey();
    }

    @Test
    void forgetsWithANewClient() {
        service.withNewClient().forgets();
    }

    @Test
    void retriesWithNewKey() {
        service.retriesWithNewKey();
    }

    @Test
    void retriesWithKey() {
        service.retriesWithKey();
    }

    @Test
    void retriesWithKeyInBody() {
        service.retriesWithKeyInBody();
    }

    @Test
    void compensates() {
        service.compensates();
    }

    @Test
    void recordsItsFailure() {
        service.recordsItsFailure();
    }

    @Test
    void compensatesUnreadably() {
        service.withUnreadableStatus(true);
    }

    @Test
    void leavesAnUnreadableStatus() {
        service.withUnreadableStatus(false);
    }

    @Test
    void withBestEffortMetric() {
        service.withBestEffortMetric();
    }

    @Test
    void untilFixed() {
        if (Triggers.isEdited()) {
            service.compensates();
        } else {
            service.dualWrite();
        }
    }

    @Test
    void severalOperations() {
        for (int i = 0; i < 3; i++) {
            service.single();
        }
        assertTrue(service.returnsFalse());
    }

    @Test
    void joinsLater() {
        service.joinsLater();
    }

    @Test
    void returnsFuture() throws Exception {
        service.returnsFuture().get();
    }

    @Test
    void handsOver() {
        service.handsOver(pool);
    }

    @Test
    void waitsForever() throws InterruptedException {
        service.handsOver(pool);
        events.await();
    }

    @Test
    void upgrades() throws Exception {
        try (var listener = new ServerSocket(0)) {
            Future<?> accepted = pool.submit(() -> {
                try (Socket client = listener.accept()) {
                    assertTrue(client.getInputStream().read() > 0);
                    client.getOutputStream().write("HTTP/1.1 101 Switching Protocols\r\n\r\n".getBytes(UTF_8));
                    return client.getPort();
                }
            });
            URI server = URI.create("http://localhost:" + listener.getLocalPort());
            new EffectPrograms(service.client(), server, server).returnsFalse();
            accepted.get();
        }
    }

    @Test
    void speaksItsOwnProtocol() throws IOException {
        service.single();
        service.speaksItsOwnProtocol();
    }

    @Test
    void sendsWithoutAnAnswer() throws IOException {
        service.single();
        try (var server = new ServerSocket(0)) {
            service.sendsWithoutAnAnswer(server.getLocalPort());
        }
    }

    @Test
    void sharesAClient() throws Exception {
        Future<?> other = pool.submit(service::returnsFalse);
        service.single();
        other.get();
    }

    @Test
    void catchesUp() {
        service.catchesUp(pool);
    }

    @Test
    void withHeartbeats() {
        service.startHeartbeats();
        service.single();
    }
}

package dev.detsim.tests.verdict;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The main code of {@link SideEffectsTest}. Each request changes something in a stub. The broken methods have their bugs on purpose. */
@SuppressWarnings({"CatchAndPrintStackTrace", "FutureReturnValueIgnored"})
record EffectPrograms(HttpClient client, URI store, URI broker) {
    /** The client's thread has not run yet when the first request comes. */
    EffectPrograms withNewClient() {
        return new EffectPrograms(HttpClient.newHttpClient(), store, broker);
    }

    private HttpRequest request(URI server, String method, String path, String body, String key) {
        return HttpRequest.newBuilder(server.resolve(path)).method(method, HttpRequest.BodyPublishers.ofString(body))
                .header(key.isEmpty() ? "Accept" : "Idempotency-Key", key).timeout(Duration.ofSeconds(5)).build();
    }

    private void call(URI server, String method, String path, String body, String key) {
        send(request(server, method, path, body, key));
    }

    private void send(HttpRequest request) {
        try {
            client.send(request, HttpResponse.BodyHandlers.discarding());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String newId() {
        return UUID.randomUUID().toString();
    }

    private static String generated() {
        return "{\"id\": \"" + newId() + "\", \"at\": \"" + Instant.now() + "\"}";
    }

    private void storeOrder() {
        call(store, "POST", "/orders/" + newId(), generated(), "");
    }

    private void announce(String key) {
        call(broker, "POST", "/events", generated(), key);
    }

    private static void retry(int pauseSeconds, Runnable work) {
        while (true) {
            try {
                work.run();
                return;
            } catch (UncheckedIOException e) {
                LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(pauseSeconds));
            }
        }
    }

    private void storeReliably() {
        String id = newId();
        retry(1, () -> call(store, "PUT", "/orders/" + id, "", ""));
    }

    void single() {
        storeOrder();
    }

    void dualWrite() {
        storeOrder();
        announce("");
    }

    /** The request after the error has new IDs and times, but is no compensation. */
    void goesOnWithGeneratedValues() {
        try {
            announce("");
        } catch (UncheckedIOException e) {
            e.printStackTrace();
        }
        storeReliably();
        retry(1, () -> call(store, "PUT", "/receipts", generated(), ""));
    }

    void countsItsFailure() {
        storeReliably();
        try {
            announce("");
        } catch (UncheckedIOException e) {
            call(store, "POST", "/metrics", "failed", "");
            throw e;
        }
    }

    void swallows() {
        try {
            announce("");
        } catch (UncheckedIOException e) {
            e.printStackTrace();
        }
    }

    boolean returnsFalse() {
        try {
            announce("");
            return true;
        } catch (UncheckedIOException e) {
            return false;
        }
    }

    void forgets() {
        client.sendAsync(request(broker, "POST", "/events", "", ""), HttpResponse.BodyHandlers.discarding());
    }

    Future<?> returnsFuture() {
        return client.sendAsync(request(broker, "POST", "/events", "", ""), HttpResponse.BodyHandlers.discarding());
    }

    /** It does other work first, so no thread waits for the call when that fails. */
    void joinsLater() {
        var sent = client.sendAsync(request(broker, "POST", "/events", "", ""), HttpResponse.BodyHandlers.discarding());
        pause();
        sent.join();
    }

    private static void pause() {
        LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(10));
    }

    void handsOver(ExecutorService pool) {
        storeReliably();
        pool.submit(() -> announce(""));
    }

    /** Its retry comes a minute later. */
    void catchesUp(ExecutorService pool) {
        storeReliably();
        String key = newId();
        pool.submit(() -> retry(60, () -> announce(key)));
    }

    void retriesWithoutKey() {
        retry(1, () -> announce(""));
    }

    void retriesWithNewKey() {
        retry(1, () -> announce(newId()));
    }

    void retriesWithKey() {
        String key = newId();
        retry(1, () -> announce(key));
    }

    void retriesWithKeyInBody() {
        String body = "{\"eventId\": \"" + newId() + "\"}";
        retry(1, () -> call(broker, "POST", "/events", body, ""));
    }

    void compensates() {
        storeReliably();
        try {
            announce("");
        } catch (UncheckedIOException e) {
            call(store, "DELETE", "/orders/7", "", "");
            throw e;
        }
    }

    /** The same line stores either status. */
    void recordsItsFailure() {
        storeReliably();
        String status = returnsFalse() ? "announced" : "failed";
        retry(1, () -> call(store, "PUT", "/status", status, ""));
    }

    /** The values of its status have an encoding that detsim cannot read. */
    void withUnreadableStatus(boolean compensates) {
        storeUnreadable("placed");
        try {
            announce("");
        } catch (UncheckedIOException e) {
            if (compensates) {
                storeUnreadable("cancelled");
            }
            throw e;
        }
    }

    private void storeUnreadable(String status) {
        var request = HttpRequest.newBuilder(request(store, "PUT", "/status", status, ""), (_, _) -> true)
                .header("Content-Encoding", "br").build();
        retry(1, () -> send(request));
    }

    int speaksItsOwnProtocol() throws IOException {
        try (var socket = new Socket(broker.getHost(), broker.getPort())) {
            socket.getOutputStream().write(new byte[] {'?', '\r', '\n'});
            return socket.getInputStream().read();
        }
    }

    void sendsWithoutAnAnswer(int port) throws IOException {
        try (var socket = new Socket("localhost", port)) {
            socket.getOutputStream().write(new byte[] {'?', '\n'});
        }
    }

    void withBestEffortMetric() {
        storeOrder();
        try {
            call(broker, "POST", "/metrics", "orders", "");
        } catch (UncheckedIOException e) {
            e.printStackTrace();
        }
    }

    /** A run with an error lasts longer, and so has more heartbeats. */
    void startHeartbeats() {
        Executors.newSingleThreadScheduledExecutor().scheduleAtFixedRate(this::returnsFalse, 0, 3, TimeUnit.SECONDS);
    }
}

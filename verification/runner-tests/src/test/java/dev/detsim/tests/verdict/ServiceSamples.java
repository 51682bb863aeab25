package dev.detsim.tests.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.detsim.core.run.Worlds;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plain tests that expect success. Each drives one of the {@link ServicePrograms}. */
final class ServiceSamples {
    private static final int PORT = 8080;

    private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** Starts a server whose status is 200 plus the number of its requests. */
    private static void startProvider() throws IOException {
        var requests = new AtomicInteger();
        var server = HttpServer.create(new InetSocketAddress(PORT), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200 + requests.incrementAndGet(), -1);
            exchange.close();
        });
        server.start();
    }

    private ServicePrograms withStub() throws IOException {
        startProvider();
        return new ServicePrograms(client, URI.create("http://localhost:" + PORT));
    }

    private ServicePrograms withContainer() throws InterruptedException {
        Worlds.containers().orElseThrow().sim().node("provider").main(ServiceSamples::startProvider).start()
                .awaitPort(PORT, Duration.ofSeconds(10));
        return new ServicePrograms(client, URI.create("http://provider:" + PORT));
    }

    static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(ServiceSamples.class.getClassLoader(), new Class<?>[] {type}, handler));
    }

    /** Returns a pool without a database. A mock's connections ignore {@code close}. */
    private static DataSource pool(boolean isMock) {
        return proxy(DataSource.class, (_, _, _) -> {
            var calls = new HashSet<String>();
            return proxy(Connection.class, (_, method, _) -> switch (method.getName()) {
                case "isClosed" -> calls.contains("close") && !isMock;
                case "getAutoCommit" -> !calls.contains("setAutoCommit");
                case String other -> calls.add(other);
            });
        });
    }

    @Test
    void transactionStays() throws Exception {
        withStub().sellAndLeak(pool(false));
    }

    @Test
    void boundTransactionStays() throws Exception {
        withStub().sellInBoundTransaction(pool(false));
    }

    @Test
    void correctConnectionOfThread() throws Exception {
        withStub().sellOnConnectionOfThread(pool(false));
    }

    @Test
    void correctTransaction() throws Exception {
        withStub().sell(pool(false));
    }

    @Test
    void correctWithMock() throws Exception {
        withStub().sell(pool(true));
    }

    @Test
    void correctKeepAlive(@TempDir Path directory) throws Exception {
        withStub().download(directory.resolve("file"));
    }

    @Test
    void rethrowsInVain(@TempDir Path directory) {
        ServicePrograms.saveAndCleanUp(directory.resolve("file"), () -> {});
    }

    @Test
    void retryMeetsItsOwnRequest() throws Exception {
        assertEquals("paid", withStub().receipt());
    }

    private static void order(ServicePrograms service, boolean isCorrect) throws InterruptedException {
        var done = new CountDownLatch(1);
        service.startConsumer(new LinkedBlockingQueue<>(List.<Runnable>of(done::countDown)), isCorrect);
        assertTrue(done.await(30, TimeUnit.SECONDS));
    }

    @Test
    void consumerEnds() throws Exception {
        order(withContainer(), false);
    }

    @Test
    void consumerEndsAtAStub() throws Exception {
        order(withStub(), false);
    }

    @Test
    void correctConsumer() throws Exception {
        order(withContainer(), true);
    }

    @Test
    void isIntercepted(@TempDir Path directory) throws Exception {
        new ServicePrograms_Subclass(directory.resolve("journal")).cancel(withStub());
    }

    @Test
    void sharesAClient() throws Exception {
        var service = withStub();
        assertEquals(201,
                client.send(HttpRequest.newBuilder(service.server()).build(), HttpResponse.BodyHandlers.discarding())
                        .statusCode());
        assertEquals(2, service.charge());
        assertEquals(203, service.refund());
    }
}

package dev.detsim.programs.orders;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One of the machines that take orders: the one that leads confirms what a majority has stored, and ships it. */
public final class OrderServer implements AutoCloseable {
    private static final int THREADS = 8;
    private static final long PACE_MILLIS = Lease.LENGTH.toMillis() / 4;
    private final String host;
    private final Peers peers;
    private final OrderTable table;
    private final Lease lease = new Lease();
    private final HttpServer http;
    private final ExecutorService workers = Executors.newFixedThreadPool(THREADS);
    private final ScheduledExecutorService jobs = Executors.newScheduledThreadPool(2);

    /** Starts the machine {@code host} of {@code hosts}, which keeps its orders in a directory. */
    public OrderServer(String host, List<String> hosts, Path directory) throws IOException, SQLException {
        this.host = host;
        peers = new Peers(hosts);
        table = new OrderTable(directory);
        http = HttpServer.create(new InetSocketAddress(host, Peers.PORT), 0);
        http.setExecutor(workers);
        answer("/lease", candidate -> lease.grant(candidate) ? "" : null);
        answer("/store", this::store);
        answer("/order", this::order);
        answer("/all", nothing -> table.all().stream().map(Order::line).collect(Collectors.joining("\n")));
        http.start();
        jobs.scheduleWithFixedDelay(this::campaign, 0, PACE_MILLIS, TimeUnit.MILLISECONDS);
        jobs.scheduleWithFixedDelay(this::ship, PACE_MILLIS, PACE_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Answers a request; null is a refusal. */
    @FunctionalInterface
    private interface Answer {
        @Nullable
        String to(String body) throws SQLException;
    }

    private void answer(String path, Answer answer) {
        http.createContext(path, exchange -> {
            try (exchange) {
                respond(exchange, answer);
            }
        });
    }

    private static void respond(HttpExchange exchange, Answer answer) throws IOException {
        String text;
        try {
            text = answer.to(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
        } catch (SQLException e) {
            text = null;
        }
        byte[] body = text == null ? new byte[0] : text.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(text == null ? 503 : 200, body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
    }

    private String store(String order) throws SQLException {
        table.add(Order.parse(order));
        return "";
    }

    private @Nullable String order(String order) {
        return lease.isMine() && peers.majority("/store", order) ? "" : null;
    }

    private void campaign() {
        long askedAt = System.nanoTime();
        if (peers.majority("/lease", host)) {
            lease.won(askedAt);
        } else {
            letOthersTry();
        }
    }

    /** If each machine has granted itself a lease, nobody leads; who asked again at once would renew it, and so would the others, for ever. */
    private static void letOthersTry() {
        long least = Lease.LENGTH.toNanos();
        LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(least, 2 * least));
    }

    /** What a majority has stored is on the machines of each other majority, too. */
    private void ship() {
        if (lease.isMine()) {
            peers.answersOfMajority("/all").stream().flatMap(String::lines).map(Order::parse).distinct()
                    .filter(order -> !order.shipped()).filter(order -> lease.isMine())
                    .forEach(order -> peers.majority("/store", order.onItsWay().line()));
        }
    }

    @Override
    public void close() {
        jobs.shutdownNow();
        http.stop(0);
        workers.shutdown();
        table.close();
    }
}

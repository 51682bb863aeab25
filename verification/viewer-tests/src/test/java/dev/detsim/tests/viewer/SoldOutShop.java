package dev.detsim.tests.viewer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.detsim.Sim;
import dev.detsim.core.access.WorldAccess;
import dev.detsim.junit.Simulation;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;

/**
 * An HTTP service that loses an update between two SQL statements. Its database knows only those statements, and reports them as the module
 * for PostgreSQL does.
 */
class SoldOutShop {
    private static final String SELECT = "SELECT amount FROM stock";
    private static final String UPDATE = "UPDATE stock SET amount = ";

    @Simulation
    void sellsEachItemOnce(Sim sim) throws Exception {
        sim.node("db").main(() -> database(WorldAccess.of(sim))).start().awaitPort(5432, Duration.ofSeconds(10));
        sim.node("shop").main(SoldOutShop::shop).start().awaitPort(8080, Duration.ofSeconds(10));
        var other = new FutureTask<>(() -> get("/buy"));
        Thread.ofPlatform().name("other").start(other);
        get("/buy");
        other.get();
        assertThat(get("/stock")).as("items left").isEqualTo("8");
    }

    /** The same test under another name, so that it gets a page of its own. */
    @Simulation
    void sellsEachItemOnceToo(Sim sim) throws Exception {
        sellsEachItemOnce(sim);
    }

    private static String get(String path) throws IOException {
        try (var in = URI.create("http://shop:8080" + path).toURL().openStream()) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    private static void shop() throws IOException {
        var server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.setExecutor(Executors.newCachedThreadPool());
        server.createContext("/", exchange -> {
            try (exchange) {
                byte[] amount = query(SELECT).getBytes(UTF_8);
                if (exchange.getRequestURI().getPath().equals("/buy")) {
                    query(UPDATE + (Integer.parseInt(new String(amount, UTF_8)) - 1));
                }
                exchange.sendResponseHeaders(200, amount.length);
                exchange.getResponseBody().write(amount);
            }
        });
        server.start();
    }

    private static String query(String sql) throws IOException {
        try (var socket = new Socket(InetAddress.getAllByName("db")[0], 5432)) {
            socket.getOutputStream().write((sql + "\n").getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    private static void database(WorldAccess world) throws IOException {
        String amount = "10";
        try (var server = new ServerSocket(5432)) {
            while (!server.isClosed()) {
                try (var client = server.accept()) {
                    String sql = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8)).readLine();
                    if (sql != null) {
                        amount = sql.startsWith(UPDATE) ? sql.substring(UPDATE.length()) : amount;
                        world.emit("statement", sql + " -> " + (sql.equals(SELECT) ? amount : "UPDATE 1"));
                        client.getOutputStream().write(amount.getBytes(UTF_8));
                    }
                }
            }
        }
    }
}

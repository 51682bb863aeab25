package dev.detsim.workloads;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.workloads.shop.Shop;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URLConnection;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/** Starts Spring Boot services, and sends each one 20 requests. */
final class Spring {
    private static final int PORT = 8080;

    void oneNode(Sim sim) throws Exception {
        simulate(sim, 1);
    }

    void threeNodes(Sim sim) throws Exception {
        simulate(sim, 3);
    }

    /** Does the work of {@link #oneNode} without a simulation. */
    @SuppressWarnings("AddressSelection") // the address is a literal
    void oneNode() throws Exception {
        int port;
        try (var free = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            port = free.getLocalPort();
        }
        try (var _ = Shop.start("127.0.0.1", port)) {
            placeOrders("127.0.0.1:" + port);
        }
    }

    private static void simulate(Sim sim, int count) throws Exception {
        var started = new CountDownLatch(count);
        List<Node> shops = sim.nodes("shop", count);
        for (Node shop : shops) {
            shop.main(() -> {
                Shop.start("0.0.0.0", PORT);
                started.countDown();
            }).start();
        }
        started.await();
        for (Node shop : shops) {
            placeOrders(shop.name() + ":" + PORT);
        }
    }

    private static void placeOrders(String host) throws IOException {
        for (int amount = 100; amount < 110; amount++) {
            var url = URI.create("http://" + host + "/orders/" + amount).toURL();
            URLConnection post = url.openConnection();
            post.setDoOutput(true);
            post.setRequestProperty("Content-Type", "application/json");
            post.getOutputStream().write(("{\"amount\":" + amount + "}").getBytes(UTF_8));
            read(post);
            String order = read(url.openConnection());
            if (!order.contains("\"AMOUNT\":" + amount)) {
                throw new AssertionError("the order is [" + order + "]: expected the amount " + amount);
            }
        }
    }

    private static String read(URLConnection connection) throws IOException {
        try (var in = connection.getInputStream()) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }
}

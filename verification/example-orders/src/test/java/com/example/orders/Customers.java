package com.example.orders;

import dev.detsim.Node;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/** Clients that retry an order at the other replica until it is confirmed. */
final class Customers {
    private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<Node> replicas;

    Customers(List<Node> replicas) {
        this.replicas = replicas;
    }

    void awaitService(Node replica) throws InterruptedException {
        while (true) {
            try {
                new Socket(replica.address(), 8080).close();
                return;
            } catch (IOException starting) {
                Thread.sleep(100);
            }
        }
    }

    /** Places twenty orders, three at a time, and returns their IDs. */
    List<String> placeOrders() throws InterruptedException, ExecutionException {
        List<String> orders = IntStream.range(10, 30).mapToObj(number -> "order-" + number).toList();
        var threads = Executors.newFixedThreadPool(3);
        for (var placed : threads
                .invokeAll(orders.stream().<Callable<String>>map(order -> () -> place(order)).toList())) {
            placed.get();
        }
        threads.shutdown();
        return orders;
    }

    private String place(String order) throws InterruptedException {
        for (int attempt = ThreadLocalRandom.current().nextInt(replicas.size());; attempt++) {
            Thread.sleep(ThreadLocalRandom.current().nextInt(400));
            var uri = URI.create("http://" + replicas.get(attempt % replicas.size()).name() + ":8080/orders/" + order);
            try {
                var request = HttpRequest.newBuilder(uri).timeout(Duration.ofMillis(300)).PUT(BodyPublishers.noBody())
                        .build();
                if (client.send(request, BodyHandlers.discarding()).statusCode() == 200) {
                    return order;
                }
            } catch (IOException noAnswer) {
                // The order may have been placed or not.
            }
        }
    }
}

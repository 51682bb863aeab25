package com.example.orders;

import dev.detsim.Fault;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import dev.detsim.kafka.Kafka;
import dev.detsim.postgres.Postgres;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

class KillTest {
    @Simulation(seeds = 1)
    void announcesAnOrderAfterAKill(Sim sim) throws Exception {
        Postgres db = Postgres.start(sim, "db");
        Kafka kafka = Kafka.start(sim, "kafka");
        Node service = sim.node("orders").main(Orders.class, "--spring.config.name=orders")
                .property("spring.datasource.url", db.jdbcUrl())
                .property("spring.datasource.username", db.user())
                .property("spring.datasource.password", db.password())
                .property("spring.kafka.bootstrap-servers", kafka.bootstrapServers())
                .property("orders.bug", System.getProperty("bug", "NONE"))
                .start().awaitPort(8080, Duration.ofSeconds(60));

        // The partition holds the service between its commit and its send.
        Fault partition = sim.network().partition(List.of(service), kafka.nodes());
        var request = HttpRequest.newBuilder(URI.create("http://orders:8080/orders/order-1"))
                .PUT(HttpRequest.BodyPublishers.noBody()).build();
        var response = HttpClient.newHttpClient().sendAsync(request, HttpResponse.BodyHandlers.discarding());
        sim.eventually("the commit", Duration.ofSeconds(10), () -> hasOrder(db));
        service.kill();
        response.cancel(true);

        partition.close();
        service.start();
        try (var events = new Events(kafka)) {
            sim.eventually("the event", Duration.ofSeconds(60), () -> events.includeAll(List.of("order-1")));
        }
    }

    private static boolean hasOrder(Postgres db) {
        try (var connection = db.connect();
                var rows = connection.createStatement().executeQuery("select id from purchase")) {
            return rows.next();
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}

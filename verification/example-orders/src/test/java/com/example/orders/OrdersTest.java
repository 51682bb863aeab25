package com.example.orders;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.RestartPolicy;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import dev.detsim.kafka.Kafka;
import dev.detsim.postgres.Postgres;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.flywaydb.core.Flyway;

/** To switch a bug on, run for example {@code mvn test -Dbug=UNLOCKED_STOCK -Ddetsim.seeds=100}. */
class OrdersTest {
    @Simulation(seeds = 3)
    void countsAndPublishesEachOrder(Sim sim) throws Exception {
        Postgres db = Postgres.start(sim, "db", OrdersTest::migrate);
        Kafka kafka = Kafka.start(sim, "kafka");
        List<Node> replicas = sim.nodes("orders", 2);
        var customers = new Customers(replicas);
        for (Node replica : replicas) {
            replica.main(Orders.class, "--spring.config.name=orders")
                    .property("spring.datasource.url", db.jdbcUrl())
                    .property("spring.datasource.username", db.user())
                    .property("spring.datasource.password", db.password())
                    .property("spring.kafka.bootstrap-servers", kafka.bootstrapServers())
                    .property("orders.bug", System.getProperty("bug", "NONE"))
                    .restarts(RestartPolicy.ALWAYS, Duration.ofSeconds(1)).start();
            customers.awaitService(replica);
        }

        var targets = new ArrayList<>(replicas);
        targets.add(db.node());
        targets.addAll(kafka.nodes());
        sim.faults(Faults.swarm().only(FaultKind.KILL, FaultKind.PARTITION, FaultKind.PAUSE)
                .pace(Duration.ofSeconds(1), Duration.ofSeconds(1)), targets);
        List<String> orders = customers.placeOrders();
        sim.heal();

        assertEquals(100 - orders.size(), stock(sim, db), "stock");
        try (var events = new Events(kafka)) {
            sim.eventually("an event for each order", Duration.ofSeconds(60), () -> events.includeAll(orders));
        }
    }

    private static void migrate(Postgres db) {
        Flyway.configure().dataSource(db.jdbcUrl(), db.user(), db.password()).load().migrate();
    }

    private static int stock(Sim sim, Postgres db) throws InterruptedException {
        int[] stock = new int[1];
        sim.eventually("an answer from the database", Duration.ofSeconds(60), () -> {
            try (var connection = db.connect();
                    var row = connection.createStatement().executeQuery("select stock from product")) {
                row.next();
                stock[0] = row.getInt(1);
                return true;
            } catch (SQLException restarting) {
                return false;
            }
        });
        return stock[0];
    }
}

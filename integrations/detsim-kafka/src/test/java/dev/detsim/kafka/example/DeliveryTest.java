package dev.detsim.kafka.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import dev.detsim.kafka.Kafka;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

class DeliveryTest {
    private static final List<String> ORDERS = List.of("tea", "milk", "bread", "jam", "rice");

    @Simulation(seeds = 3)
    void ordersArriveOnceAndInOrder(Sim sim) throws Exception {
        deliverDuringFaults(sim, Kafka.start(sim, "kafka"), "orders");
    }

    @Simulation(seeds = 3)
    void ordersArriveInEveryEpisode(Sim sim) throws Exception {
        Kafka kafka = Kafka.start(sim, "kafka");
        sim.episodes(10, number -> deliverDuringFaults(sim, kafka, "orders-" + number));
    }

    private static void deliverDuringFaults(Sim sim, Kafka kafka, String topic) throws Exception {
        sim.node(topic + "-shop").main(() -> send(kafka, topic)).start();
        Faults faults = Faults.swarm().only(FaultKind.KILL, FaultKind.RESET).quorum(0);
        sim.faults(faults.pace(Duration.ofSeconds(3), Duration.ofSeconds(2)), kafka.nodes());
        Thread.sleep(5_000);
        sim.heal();
        assertEquals(ORDERS, receive(sim, kafka, topic));
    }

    private static void send(Kafka kafka, String topic) throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", kafka.bootstrapServers());
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (String order : ORDERS) {
                producer.send(new ProducerRecord<>(topic, order)).get();
                Thread.sleep(1_000);
            }
        }
    }

    private static List<String> receive(Sim sim, Kafka kafka, String topic) throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", kafka.bootstrapServers(),
                "group.id", topic, "auto.offset.reset", "earliest");
        var received = new ArrayList<String>();
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            sim.eventually("all orders arrive", Duration.ofMinutes(2), () -> {
                consumer.poll(Duration.ofSeconds(1)).forEach(order -> received.add(order.value()));
                return received.size() >= ORDERS.size();
            });
        }
        return received;
    }
}

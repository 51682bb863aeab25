package com.example.orders;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.detsim.kafka.Kafka;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Reads the topic {@code orders} from its beginning. */
final class Events implements AutoCloseable {
    private final KafkaConsumer<String, String> consumer;
    private final Set<String> seen = new HashSet<>();

    Events(Kafka kafka) {
        consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", kafka.bootstrapServers(), "auto.offset.reset", "earliest"),
                new StringDeserializer(), new StringDeserializer());
        consumer.assign(List.of(new TopicPartition("orders", 0)));
    }

    /** Polls once, and then asserts that no order is missing. */
    boolean includeAll(List<String> orders) {
        consumer.poll(Duration.ofMillis(500)).forEach(event -> seen.add(event.value()));
        assertEquals(List.of(), orders.stream().filter(order -> !seen.contains(order)).toList(),
                "orders without an event");
        return true;
    }

    @Override
    public void close() {
        consumer.close();
    }
}

package dev.detsim.tests.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import dev.detsim.kafka.Kafka;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Tests that check no effect. Their consumers stand for a framework. */
final class RecordSamples {
    private static final int PORT = 8080;

    private enum OnError {
        SKIP, STOP, DEAD_LETTER
    }

    private static RecordPrograms service(Kafka kafka, Map<String, Object> settings) throws IOException {
        var server = HttpServer.create(new InetSocketAddress(PORT), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
        var all = new TreeMap<>(settings);
        all.put("bootstrap.servers", kafka.bootstrapServers());
        return new RecordPrograms(new KafkaProducer<>(all, new StringSerializer(), new StringSerializer()),
                HttpClient.newHttpClient(), URI.create("http://localhost:" + PORT));
    }

    private static RecordPrograms withMetadata(Kafka kafka) throws IOException {
        var service = service(kafka, Map.of());
        assertEquals(1, service.producer().partitionsFor("orders").size());
        return service;
    }

    @Simulation
    void forgets(Sim sim) throws Exception {
        withMetadata(Kafka.start(sim, "kafka")).forgets();
    }

    @Simulation
    void waits(Sim sim) throws Exception {
        withMetadata(Kafka.start(sim, "kafka")).waits();
    }

    @Simulation
    void sendsInATransaction(Sim sim) throws Exception {
        var service = service(Kafka.start(sim, "kafka"), Map.of("transactional.id", "shop"));
        service.producer().initTransactions();
        service.sendsInATransaction();
    }

    @Simulation
    void skipsARecord(Sim sim) throws Exception {
        consumeOne(sim, OnError.SKIP);
    }

    @Simulation
    void stopsForGood(Sim sim) throws Exception {
        consumeOne(sim, OnError.STOP);
    }

    @Simulation
    void sendsADeadLetter(Sim sim) throws Exception {
        consumeOne(sim, OnError.DEAD_LETTER);
    }

    @Simulation
    void skipsARecordInTheBackground(Sim sim) throws Exception {
        consumeOne(sim, OnError.SKIP, "consumer");
    }

    @Simulation
    void stopsForGoodInTheBackground(Sim sim) throws Exception {
        consumeOne(sim, OnError.STOP, "consumer");
    }

    @Simulation
    void sendsADeadLetterInTheBackground(Sim sim) throws Exception {
        consumeOne(sim, OnError.DEAD_LETTER, "consumer");
    }

    private static void consumeOne(Sim sim, OnError onError) throws Exception {
        consumeOne(sim, onError, "classic");
    }

    /** With the protocol {@code consumer}, a thread of the client fetches and commits. */
    private static void consumeOne(Sim sim, OnError onError, String protocol) throws Exception {
        Kafka kafka = Kafka.start(sim, "kafka");
        var service = service(kafka, Map.of());
        service.producer().send(new ProducerRecord<>("orders", "7")).get();
        Thread.ofPlatform().daemon().start(() -> consume(kafka, service, onError, protocol));
        Thread.sleep(Duration.ofSeconds(2));
    }

    private static void consume(Kafka kafka, RecordPrograms service, OnError onError, String protocol) {
        var consumer = new KafkaConsumer<>(Map.of("bootstrap.servers", kafka.bootstrapServers(), "group.id", "shop",
                "auto.offset.reset", "earliest", "enable.auto.commit", "false", "group.protocol", protocol),
                new StringDeserializer(),
                new StringDeserializer());
        consumer.assign(List.of(new TopicPartition("orders", 0)));
        Consumer<String> listener = protocol.equals("classic") ? service::handle : service::handleToo;
        while (true) {
            for (var record : consumer.poll(Duration.ofSeconds(1))) {
                try {
                    listener.accept(record.value());
                } catch (IllegalStateException e) {
                    if (onError == OnError.STOP) {
                        return;
                    } else if (onError == OnError.DEAD_LETTER) {
                        var _ = service.producer().send(new ProducerRecord<>("orders-dlt", record.value()));
                    }
                }
                consumer.commitSync();
            }
        }
    }
}

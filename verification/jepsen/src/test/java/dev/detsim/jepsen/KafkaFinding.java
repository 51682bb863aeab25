package dev.detsim.jepsen;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Sim;
import dev.detsim.check.Delivery;
import dev.detsim.check.Ordering;
import dev.detsim.kafka.Kafka;
import dev.detsim.workload.QueueWorkload;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;

/**
 * The aborted reads of https://jepsen.io/analyses/bufstream-0.1.0 (KAFKA-17754): a delayed request to commit ends a later transaction. Each send
 * commits its message, and then aborts a transaction with the negated number, which no consumer may see.
 */
final class KafkaFinding {
    private static final TopicPartition LOG = new TopicPartition("log", 0);

    private KafkaFinding() {
    }

    static void abortedRead(Sim sim) throws Exception {
        var kafka = Kafka.start(sim, "kafka");
        var consumer = new KafkaConsumer<>(Map.<String, Object>of("bootstrap.servers", kafka.bootstrapServers(),
                "isolation.level", "read_committed",
                "auto.offset.reset", "earliest"), new LongDeserializer(), new LongDeserializer());
        consumer.assign(List.of(LOG));
        sim.faults(Faults.swarm().only(FaultKind.REORDERING), kafka.nodes());
        QueueWorkload.log(Delivery.EXACTLY_ONCE, Ordering.TOTAL, client -> new QueueWorkload.Client() {
            private final Producer<Long, Long> producer = producer(kafka);

            @Override
            public void send(long message) throws Exception {
                for (long value : List.of(message, -message)) {
                    producer.beginTransaction();
                    producer.send(new ProducerRecord<>(LOG.topic(), value)).get();
                    Thread.sleep(value > 0 ? 0 : 300);
                    Runnable end = value > 0 ? producer::commitTransaction : producer::abortTransaction;
                    end.run();
                }
            }

            @Override
            public void poll(LongConsumer handler) {
                consumer.poll(Duration.ofMillis(20)).forEach(each -> handler.accept(each.value()));
            }

            @Override
            public void close() {
                producer.close(Duration.ZERO);
            }
        }).clients(1).duration(Duration.ofSeconds(30)).timeout(Duration.ofMinutes(2)).run(sim);
    }

    private static Producer<Long, Long> producer(Kafka kafka) {
        var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", kafka.bootstrapServers(), "transactional.id", "producer",
                        "request.timeout.ms", 200, "linger.ms", 0),
                new LongSerializer(), new LongSerializer());
        producer.initTransactions();
        return producer;
    }
}

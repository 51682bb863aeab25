package dev.detsim.systems;

import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.RestartPolicy;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import dev.detsim.workload.SetWorkload;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;

class KafkaClusterTest {
    static final Map<String, Object> CLIENT = Map.of("bootstrap.servers", "k1:9092,k2:9092,k3:9092");
    static final TopicPartition PARTITION = new TopicPartition("orders", 0);

    @Simulation(seeds = 2, races = "off")
    void acknowledgedRecordsSurviveFaults(Sim sim) throws Exception {
        List<Node> brokers = sim.nodes("k", 3);
        for (Node broker : brokers) {
            broker.restarts(RestartPolicy.ALWAYS, Duration.ofSeconds(1)).main(() -> serve(broker.name())).start();
        }
        for (Node broker : brokers) {
            broker.awaitPort(9092, Duration.ofMinutes(2));
        }
        try (Admin admin = Admin.create(CLIENT)) {
            admin.createTopics(List.of(new NewTopic(PARTITION.topic(), 1, (short) 3))).all().get();
        }
        sim.faults(Faults.swarm(), brokers);
        new SetWorkload(index -> new Client()).operations(30).run(sim);
    }

    static void serve(String host) throws Exception {
        String settings = Files.writeString(Path.of("/tmp/server.properties"), """
                process.roles=broker,controller
                node.id=%s
                controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
                controller.listener.names=CONTROLLER
                listeners=PLAINTEXT://%s:9092,CONTROLLER://%2$s:9093
                log.dirs=/srv/kafka
                min.insync.replicas=2
                log.flush.interval.messages=1
                log.cleaner.dedupe.buffer.size=2097152
                """.formatted(host.substring(1), host)).toString();
        if (!Files.exists(Path.of("/srv/kafka/meta.properties"))) {
            kafka.tools.StorageTool.execute(new String[] {"format", "-t", "AAAAAAAAAAAAAAAAAAAAAQ", "-c", settings},
                    System.out);
        }
        kafka.Kafka.main(new String[] {settings});
    }

    static class Client implements SetWorkload.Client {
        final KafkaProducer<Long, Long> producer =
                new KafkaProducer<>(CLIENT, new LongSerializer(), new LongSerializer());

        @Override
        public void add(long element) throws Exception {
            producer.send(new ProducerRecord<>(PARTITION.topic(), element)).get();
        }

        @Override
        public List<Long> read() {
            try (var consumer = new KafkaConsumer<>(CLIENT, new LongDeserializer(), new LongDeserializer())) {
                consumer.assign(List.of(PARTITION));
                consumer.seekToEnd(List.of(PARTITION));
                long end = consumer.position(PARTITION);
                consumer.seek(PARTITION, 0);
                var elements = new ArrayList<Long>();
                while (consumer.position(PARTITION) < end) {
                    consumer.poll(Duration.ofSeconds(1)).forEach(record -> elements.add(record.value()));
                }
                return elements;
            }
        }

        @Override
        public void close() {
            producer.close(Duration.ZERO);
        }
    }
}

package dev.detsim.programs;

import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.TreeMap;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.tools.StorageTool;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Produced;

/**
 * A broker of Kafka, a producer that compresses with Zstandard, Kafka Streams that counts words in a store of RocksDB, and a consumer of
 * the counts.
 */
public final class KafkaProgram implements Program {
    private static final int WORDS = 300;
    private static final int KINDS = 10;
    private static final Duration POLL = Duration.ofMillis(100);

    @Override
    public String run(long seed) throws Exception {
        Locale.setDefault(Locale.ROOT); // Kafka reads its own settings by the rules of the locale, and fails in Turkish
        String host = Loopback.hosts(1).getFirst();
        try (Disk disk = Disk.empty()) {
            KafkaRaftServer broker = broker(host, disk);
            broker.startup();
            try (KafkaStreams streams = counting(host, disk)) {
                streams.start();
                produce(host, new Random(seed));
                return counts(host).toString();
            } finally {
                broker.shutdown();
                broker.awaitShutdown();
            }
        }
    }

    private static KafkaRaftServer broker(String host, Disk disk) throws Exception {
        Properties settings = properties(Map.of("process.roles", "broker,controller", "node.id", "1",
                "controller.quorum.voters", "1@" + host + ":9093", "controller.listener.names", "CONTROLLER",
                "listeners", "PLAINTEXT://" + host + ":9092,CONTROLLER://" + host + ":9093",
                "log.dirs", disk.file("log").toString(), "log.cleaner.enable", "false",
                "offsets.topic.replication.factor", "1", "offsets.topic.num.partitions", "1"));
        Path file = disk.file("server.properties");
        try (Writer to = Files.newBufferedWriter(file)) {
            settings.store(to, null);
        }
        String[] format = {"format", "--cluster-id", "AAAAAAAAAAAAAAAAAAAAAQ", "--config", file.toString()};
        StorageTool.execute(format, System.out);
        return new KafkaRaftServer(KafkaConfig.fromProps(settings), Time.SYSTEM);
    }

    private static KafkaStreams counting(String host, Disk disk) throws Exception {
        try (Admin admin = Admin.create(properties(client(host)))) {
            short copies = 1;
            admin.createTopics(List.of(new NewTopic("words", 2, copies), new NewTopic("counts", 1, copies))).all()
                    .get();
        }
        StreamsBuilder stream = new StreamsBuilder();
        stream.stream("words", Consumed.with(Serdes.String(), Serdes.String())).groupByKey().count().toStream()
                .to("counts", Produced.with(Serdes.String(), Serdes.Long()));
        Properties settings = properties(client(host));
        settings.putAll(Map.of("application.id", "counter", "state.dir", disk.file("state").toString(),
                "num.stream.threads", "2", "commit.interval.ms", "100"));
        return new KafkaStreams(stream.build(), settings);
    }

    private static void produce(String host, Random random) {
        Properties settings = properties(client(host));
        settings.put("compression.type", "zstd");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < WORDS; i++) {
                String word = "word" + random.nextInt(KINDS);
                var _ = producer.send(new ProducerRecord<>("words", word, word));
            }
        }
    }

    /** The last count of each word. */
    private static Map<String, Long> counts(String host) {
        Map<String, Long> counts = new TreeMap<>();
        Properties settings = properties(client(host));
        settings.put("group.id", "reader");
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new LongDeserializer())) {
            consumer.subscribe(List.of("counts"));
            while (counts.values().stream().mapToLong(count -> count).sum() < WORDS) {
                for (ConsumerRecord<String, Long> each : consumer.poll(POLL)) {
                    counts.put(each.key(), each.value());
                }
            }
        }
        return counts;
    }

    private static Map<String, String> client(String host) {
        return Map.of("bootstrap.servers", host + ":9092", "auto.offset.reset", "earliest");
    }

    private static Properties properties(Map<String, String> all) {
        Properties properties = new Properties();
        properties.putAll(all);
        return properties;
    }
}

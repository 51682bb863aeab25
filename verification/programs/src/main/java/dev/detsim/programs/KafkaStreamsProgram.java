package dev.detsim.programs;

import java.util.Locale;
import java.util.Properties;
import java.util.Random;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.TestInputTopic;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.KeyValueStore;

/** Two instances of Kafka Streams that count words in stores of RocksDB; a driver of Kafka's own takes the place of the broker. */
public final class KafkaStreamsProgram implements Program {
    private static final int WORDS = 300;
    private static final int KINDS = 10;

    @Override
    public String run(long seed) throws Exception {
        Locale.setDefault(Locale.ROOT); // Kafka Streams cannot count with Arabic digits, which some worlds have
        try (Disk disk = Disk.empty()) {
            return Crew.all(2, member -> count(disk, member, new Random(seed + member))).toString();
        }
    }

    /** What the store has in the end, in its order. */
    private static String count(Disk disk, int instance, Random random) {
        StreamsBuilder stream = new StreamsBuilder();
        stream.stream("words", Consumed.with(Serdes.String(), Serdes.String())).groupByKey()
                .count(Materialized.<String, Long, KeyValueStore<Bytes, byte[]>>as("counts").withCachingDisabled());
        Properties settings = new Properties();
        settings.put("application.id", "counter" + instance);
        settings.put("bootstrap.servers", "localhost:9092");
        settings.put("state.dir", disk.file("state" + instance).toString());
        try (TopologyTestDriver driver = new TopologyTestDriver(stream.build(), settings)) {
            TestInputTopic<String, String> words =
                    driver.createInputTopic("words", new StringSerializer(), new StringSerializer());
            for (int i = 0; i < WORDS; i++) {
                words.pipeInput("word" + random.nextInt(KINDS), "");
            }
            StringBuilder counts = new StringBuilder();
            KeyValueStore<String, Long> store = driver.getKeyValueStore("counts");
            try (KeyValueIterator<String, Long> all = store.all()) {
                all.forEachRemaining(each -> counts.append(each.key).append('=').append(each.value).append(' '));
            }
            return counts.toString();
        }
    }
}

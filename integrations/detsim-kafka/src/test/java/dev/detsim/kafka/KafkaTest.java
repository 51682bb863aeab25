package dev.detsim.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Sim;
import dev.detsim.Simulator;
import dev.detsim.junit.Simulation;
import dev.detsim.tests.LongTest;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class KafkaTest {
    private static final List<String> VALUES = IntStream.range(0, 20).mapToObj(Integer::toString).toList();
    private static final String DEFAULT_CLEANER_BUFFER = "134217728";

    private static void send(Kafka kafka, List<String> values) throws InterruptedException, ExecutionException {
        try (var producer = new KafkaProducer<>(Map.<String, Object>of("bootstrap.servers", kafka.bootstrapServers()),
                new StringSerializer(),
                new StringSerializer())) {
            for (String value : values) {
                producer.send(new ProducerRecord<>("numbers", value)).get();
            }
        }
    }

    private static void assertReadsAll(Sim sim, Kafka kafka) throws InterruptedException {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", kafka.bootstrapServers(), "group.id", "g", "auto.offset.reset", "earliest");
        var read = new ArrayList<String>();
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("numbers"));
            sim.eventually("all records", Duration.ofMinutes(2), () -> {
                consumer.poll(Duration.ofMillis(500)).forEach(each -> read.add(each.value()));
                return read.size() >= VALUES.size();
            });
        }
        assertThat(read).isEqualTo(VALUES);
    }

    private static void sendAroundARestart(Sim sim, Kafka kafka) throws Exception {
        send(kafka, VALUES.subList(0, 10));
        kafka.nodes().getFirst().restart();
        send(kafka, VALUES.subList(10, 20));
        assertReadsAll(sim, kafka);
    }

    @Simulation(seeds = 2, races = "off")
    void deliversRecords(Sim sim) throws Exception {
        Kafka kafka = Kafka.start(sim, "kafka");
        send(kafka, VALUES);
        assertReadsAll(sim, kafka);
    }

    @Simulation(seeds = 1, races = "off")
    void threeBrokersSurviveAKill(Sim sim) throws Exception {
        sendAroundARestart(sim, Kafka.start(sim, "kafka", 3));
    }

    @Test
    void aWrongSettingFailsTheRunWithItsName() {
        assertThat(Simulator.seed(0).result(sim -> Kafka.start(sim, "kafka", 1, Map.of("num.partitions", "many")))
                .failure()).get().asString()
                .contains("Kafka did not start", "Invalid value many for configuration num.partitions");
    }

    @Test
    void aBrokerThatExitsDuringItsFirstStartFailsTheRun(@TempDir Path logs) throws IOException {
        Files.createDirectory(logs.resolve("stray"));
        assertThat(Simulator.seed(0).result(sim -> Kafka.start(sim, "kafka", 1, Map.of("log.dirs", logs.toString())))
                .failure()).get().asString().contains("Kafka did not start: it exited with status [1]");
    }

    @Simulation(seeds = 1, races = "off")
    void keepsRecordsInOneSeedWithFaults(Sim sim) throws Exception {
        keepsRecordsUnderKillsAndPartitions(sim);
    }

    /** Run it with {@code -Ddetsim.check=all} to compare each seed with its replay in another JVM. */
    @LongTest(quickForm = "keepsRecordsInOneSeedWithFaults")
    @Simulation(seeds = 50, races = "off")
    void keepsRecordsUnderKillsAndPartitions(Sim sim) throws Exception {
        Kafka kafka = Kafka.start(sim, "kafka");
        send(kafka, VALUES.subList(0, 10));
        sim.faults(Faults.swarm().only(FaultKind.KILL, FaultKind.PARTITION).quorum(0), kafka.nodes());
        CompletableFuture.delayedExecutor(2, TimeUnit.SECONDS).execute(sim::heal);
        for (String value : VALUES.subList(10, 20)) {
            Thread.sleep(200);
            send(kafka, List.of(value));
        }
        assertReadsAll(sim, kafka);
    }

    @Test
    void aFewKilledBrokersLeaveNoMemoryBehind() {
        assertNoMemoryIsLeft(2);
    }

    @LongTest(quickForm = "aFewKilledBrokersLeaveNoMemoryBehind")
    @Test
    void killedBrokersLeaveNoMemoryBehind() {
        assertNoMemoryIsLeft(Integer.getInteger("worlds", 100));
    }

    /** Each broker process allocates 128 MB, so the margin is less than one more process that stays reachable. */
    @SuppressWarnings("ExplicitGarbageCollection")
    private static void assertNoMemoryIsLeft(int worlds) {
        var used = new ArrayList<Long>();
        for (long seed = 0; seed < worlds; seed++) {
            Simulator.seed(seed).run(sim -> sendAroundARestart(sim,
                    Kafka.start(sim, "kafka", 1, Map.of("log.cleaner.dedupe.buffer.size", DEFAULT_CLEANER_BUFFER))));
            System.gc();
            used.add(ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() >> 20);
            System.out.println("after seed " + seed + ": " + used.getLast() + " MB");
        }
        assertThat(used).allMatch(megabytes -> megabytes < used.getFirst() + 100);
    }
}

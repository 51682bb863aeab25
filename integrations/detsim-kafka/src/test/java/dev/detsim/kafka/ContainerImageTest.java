package dev.detsim.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.api.command.InspectContainerResponse;
import dev.detsim.junit.Simulation;
import dev.detsim.testcontainers.SimulatedContainers;
import dev.detsim.testcontainers.bridge.UnsupportedFeature;
import java.util.ArrayList;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.internals.AppInfoParser;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.kafka.ConfluentKafkaContainer;
import org.testcontainers.kafka.KafkaContainer;
import org.testcontainers.utility.DockerImageName;

class ContainerImageTest {
    private static void assertHasThreePartitions(GenericContainer<?> container, Supplier<String> servers)
            throws Exception {
        try (container) {
            container.addEnv("KAFKA_NUM_PARTITIONS", "3");
            container.start();
            assertThat(SimulatedContainers.node(container)).isPresent();
            try (var producer = new KafkaProducer<>(Map.<String, Object>of("bootstrap.servers", servers.get()),
                    new StringSerializer(), new StringSerializer())) {
                assertThat(producer.send(new ProducerRecord<>("numbers", "one")).get().offset()).isZero();
                assertThat(producer.partitionsFor("numbers")).hasSize(3);
            }
        }
    }

    @Tag("slow")
    @Simulation(seeds = 1, races = "off")
    @SuppressWarnings("deprecation") // most projects still use the older class
    void eachContainerClassBecomesABroker() throws Exception {
        var steps = new ArrayList<String>();
        var apache = new KafkaContainer("apache/kafka-native:3.8.0") {
            @Override
            protected void containerIsStarting(InspectContainerResponse info) {
                super.containerIsStarting(info);
                steps.add("starting " + getBootstrapServers());
            }
        };
        assertHasThreePartitions(apache, apache::getBootstrapServers);
        assertThat(steps).containsExactly("starting kafka:" + Kafka.PORT);
        var confluent = new ConfluentKafkaContainer("confluentinc/cp-kafka:7.4.0");
        assertHasThreePartitions(confluent, confluent::getBootstrapServers);
        var older =
                new org.testcontainers.containers.KafkaContainer(DockerImageName.parse("confluentinc/cp-kafka:6.2.1"));
        assertHasThreePartitions(older, older::getBootstrapServers);
    }

    @Test
    void aContainerHasNoNodeOutsideOfASimulation() {
        assertThat(SimulatedContainers.node(new KafkaContainer("apache/kafka:3.8.0"))).isEmpty();
        assertThat(SimulatedContainers.nodes()).isEmpty();
    }

    @Test
    void variablesBecomeSettings() {
        assertThat(ContainerImage
                .settings(Map.of("KAFKA_A_B__C___D", "1", "KAFKA_HEAP_OPTS", "-Xmx1g", "KAFKA_NODE_ID", "7",
                        "CLUSTER_ID", "x")))
                .isEqualTo(Map.of("a.b_c-d", "1"));
    }

    @Test
    void securityAndClustersAreRefused() {
        assertThatThrownBy(
                () -> ContainerImage.settings(Map.of("KAFKA_LISTENER_SECURITY_PROTOCOL_MAP", "A:SASL_PLAINTEXT")))
                .isInstanceOf(UnsupportedFeature.class).hasMessageContaining("SASL_PLAINTEXT");
        assertThatThrownBy(() -> ContainerImage.settings(Map.of("KAFKA_CONTROLLER_QUORUM_VOTERS", "1@a:1,2@b:1")))
                .isInstanceOf(UnsupportedFeature.class).hasMessageContaining("controllers in other containers");
    }

    @Test
    void theVersionIsThatOfTheBroker() {
        assertThat(AppInfoParser.getVersion()).startsWith(ContainerImage.VERSION + ".");
    }
}

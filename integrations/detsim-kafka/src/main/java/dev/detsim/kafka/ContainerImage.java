package dev.detsim.kafka;

import dev.detsim.Sim;
import dev.detsim.testcontainers.bridge.Image;
import dev.detsim.testcontainers.bridge.Recipe;
import dev.detsim.testcontainers.bridge.ServerUnavailable;
import dev.detsim.testcontainers.bridge.UnsupportedFeature;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The Docker images of Apache Kafka and Confluent as one broker, whose settings come from the {@code KAFKA_*} variables. */
final class ContainerImage implements Image {
    /** The version of the broker in this module, without its patch level. */
    static final String VERSION = "4.4";
    private static final String CONFLUENT_VERSION = "8.4";
    private static final String PREFIX = "KAFKA_";
    /** The settings that place a broker in its container, and the variables that configure its JVM. The node has its own. */
    private static final String REPLACED = "(advertised\\.)?listeners|listener\\.security\\.protocol\\.map"
            + "|inter\\.broker\\.listener\\.name|controller\\.(listener\\.names|quorum\\.voters)|process\\.roles"
            + "|(node|broker|cluster)\\.id|zookeeper\\..*|log\\.dirs?|(.*\\.)?opts|(jmx|log4j|tools)\\..*";

    @Override
    public Started start(Sim sim, String name, Recipe recipe) throws InterruptedException {
        if (!recipe.files().isEmpty()) {
            throw new UnsupportedFeature("file", recipe.files().firstKey());
        }
        Kafka kafka = startBroker(sim, name, recipe);
        String same = recipe.repository().endsWith("cp-kafka") ? CONFLUENT_VERSION : VERSION;
        List<String> notices = recipe.tag().startsWith(same + ".") ? List.of()
                : List.of("runs as Apache Kafka " + VERSION + ", the only version in detsim-kafka");
        // Testcontainers' older class for Confluent's image has its clients on 9093.
        return new Started(kafka.nodes().get(0), Map.of(9092, Kafka.PORT, 9093, Kafka.PORT), notices);
    }

    private static Kafka startBroker(Sim sim, String name, Recipe recipe) throws InterruptedException {
        try {
            return Kafka.startOne(sim, name, settings(recipe.environment()));
        } catch (BrokerJars.UnpackException e) {
            throw new ServerUnavailable(e);
        }
    }

    static Map<String, String> settings(Map<String, String> environment) {
        var settings = new TreeMap<String, String>();
        environment.forEach((variable, value) -> {
            if (variable.startsWith(PREFIX)) {
                settings.put(variable.substring(PREFIX.length()).toLowerCase(Locale.ROOT).replace('_', '.')
                        .replace("...", "-").replace("..", "_"), value);
            }
        });
        String protocols = settings.getOrDefault("listener.security.protocol.map", "");
        if (protocols.matches(".*(SASL|SSL).*")) {
            throw new UnsupportedFeature("security protocols", protocols);
        }
        String voters = settings.getOrDefault("controller.quorum.voters", "");
        if (voters.contains(",") || !settings.getOrDefault("process.roles", "controller").contains("controller")) {
            throw new UnsupportedFeature("controllers in other containers", voters);
        }
        settings.keySet().removeIf(name -> name.matches(REPLACED));
        return settings;
    }
}

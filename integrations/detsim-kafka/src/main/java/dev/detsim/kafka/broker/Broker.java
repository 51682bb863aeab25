package dev.detsim.kafka.broker;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.tools.StorageTool;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.metrics.KafkaYammerMetrics;

/** The program of a broker's node. It is a single class file, because only that file is put on the broker's class path. */
public final class Broker {
    private static final String CLUSTER_ID = "AAAAAAAAAAAAAAAAAAAAAQ";

    private Broker() {
    }

    /** Runs the broker until it shuts down. If its first start fails, the settings are wrong. A later start may fail because of a fault. */
    public static void run(Map<String, String> settings, CountDownLatch isUp) throws IOException {
        Locale.setDefault(Locale.ROOT); // Kafka's file names have digits of the default locale
        // The broker logs through SLF4J, but would also start Log4j Core, only to offer its log levels to admin clients.
        System.setProperty("log4j.provider", "org.apache.logging.log4j.simple.internal.SimpleProvider");
        var properties = new Properties();
        properties.putAll(settings);
        KafkaRaftServer server;
        try {
            var config = KafkaConfig.fromProps(properties);
            // Kafka applies the JMX filter only after it has registered most of its metrics.
            KafkaYammerMetrics.INSTANCE.configure(settings);
            if (isUp.getCount() > 0) {
                format(properties);
            }
            server = new KafkaRaftServer(config, Time.SYSTEM);
            Runtime.getRuntime().addShutdownHook(new Thread(server::shutdown, "kafka-shutdown-hook"));
            server.startup();
        } catch (Exception e) {
            if (isUp.getCount() > 0) {
                throw e;
            }
            System.err.println("ERROR Kafka exits, because it could not start: " + e);
            Runtime.getRuntime().halt(1);
            return;
        }
        isUp.countDown();
        server.awaitShutdown();
    }

    private static void format(Properties properties) throws IOException {
        Path file = Path.of("/tmp/server.properties");
        try (var out = Files.newOutputStream(file)) {
            properties.store(out, null);
        }
        var output = new ByteArrayOutputStream();
        String[] arguments = {"format", "--ignore-formatted", "--cluster-id", CLUSTER_ID, "--config", file.toString()};
        if (StorageTool.execute(arguments, new PrintStream(output, true, UTF_8)) != 0) {
            throw new IOException("cannot format the log directory: " + output.toString(UTF_8));
        }
    }
}

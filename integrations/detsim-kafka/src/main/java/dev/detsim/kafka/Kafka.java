package dev.detsim.kafka;

import static java.util.Objects.requireNonNull;

import dev.detsim.Exit;
import dev.detsim.Node;
import dev.detsim.RestartPolicy;
import dev.detsim.Sim;
import dev.detsim.core.access.WorldAccess;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Real Kafka brokers as nodes of a simulation:
 *
 * <pre>{@code
 * Kafka kafka = Kafka.start(sim, "kafka", 3);
 * sim.node("app").main(App.class, kafka.bootstrapServers()).start();
 * sim.faults(Faults.swarm().only(FaultKind.KILL, FaultKind.PARTITION), kafka.nodes());
 * }</pre>
 *
 * <p>Each node is both a broker and a KRaft controller, and keeps its log on its simulated disk. A broker that exits by itself is started
 * again after a second. The brokers have a class path of their own, so the test can choose its version of Kafka's clients. The brokers
 * accept clients from version 2.1.
 *
 * <p>Topics are created on first use, with one partition. They have three replicas, or as many as there are brokers, and a majority must be
 * in sync. Kafka does not fsync records, so a power failure of all replicas can lose acknowledged ones.
 */
public final class Kafka {
    static final int PORT = 9092;
    private static final int CONTROLLER_PORT = 9093;
    private static final int MOST_REPLICAS = 3;
    private static final Set<Integer> STATUSES_AFTER_SIGNALS = Set.of(137, 143);
    /** The real machine's files are visible on a node's disk, so this must be a directory that nothing else uses. */
    private static final String LOG_DIRECTORY = "/var/lib/detsim-kafka";

    private final List<Node> nodes;

    private Kafka(List<Node> nodes) {
        this.nodes = List.copyOf(nodes);
    }

    /** Starts one broker on a new node, and returns when it accepts clients. */
    public static Kafka start(Sim sim, String name) throws InterruptedException {
        return new Kafka(List.of(sim.node(name))).launch(sim, Map.of());
    }

    static Kafka startOne(Sim sim, String name, Map<String, String> settings) throws InterruptedException {
        return new Kafka(List.of(sim.node(name))).launch(sim, settings);
    }

    /** Starts brokers on new nodes, which are named as by {@link Sim#nodes}, and returns when all accept clients. */
    public static Kafka start(Sim sim, String prefix, int brokers) throws InterruptedException {
        return start(sim, prefix, brokers, Map.of());
    }

    /** Starts brokers with settings, such as {@code num.partitions}, that take precedence over the defaults. */
    public static Kafka start(Sim sim, String prefix, int brokers, Map<String, String> settings)
            throws InterruptedException {
        requireNonNull(settings, "settings of Kafka are [null]: expected a map, which may be empty");
        return new Kafka(sim.nodes(prefix, brokers)).launch(sim, Map.copyOf(settings));
    }

    /** Returns the brokers' nodes, for faults. */
    public List<Node> nodes() {
        return nodes;
    }

    /** Returns the value of the client setting {@code bootstrap.servers}. */
    public String bootstrapServers() {
        return nodes.stream().map(node -> node.name() + ":" + PORT).collect(Collectors.joining(","));
    }

    @Override
    public String toString() {
        return bootstrapServers();
    }

    private Kafka launch(Sim sim, Map<String, String> overrides) throws InterruptedException {
        Path[] classPath = BrokerJars.classPath(WorldAccess.of(sim));
        List<CountDownLatch> started = nodes.stream().map(node -> new CountDownLatch(1)).toList();
        for (int i = 0; i < nodes.size(); i++) {
            Map<String, String> settings = settings(i);
            settings.putAll(overrides);
            CountDownLatch isUp = started.get(i);
            Node node = nodes.get(i);
            node.classPath(classPath).restarts(RestartPolicy.ALWAYS, Duration.ofSeconds(1))
                    .main(() -> runBroker(node, settings, isUp)).start();
        }
        for (CountDownLatch isUp : started) {
            isUp.await();
        }
        return this;
    }

    private static void runBroker(Node node, Map<String, String> settings, CountDownLatch isUp) throws Exception {
        Exit last = node.exit().orElse(null);
        if (isUp.getCount() > 0 && last != null && !STATUSES_AFTER_SIGNALS.contains(last.status())) {
            throw new IllegalStateException("Kafka did not start: it exited with status [" + last.status()
                    + "]. Check its output, and its settings " + settings);
        }
        try {
            Class.forName(BrokerJars.MAIN, true, Thread.currentThread().getContextClassLoader())
                    .getMethod("run", Map.class, CountDownLatch.class).invoke(null, settings, isUp);
        } catch (InvocationTargetException e) {
            throw new IllegalStateException("Kafka did not start: " + e.getCause() + ". Check its settings " + settings,
                    e.getCause());
        }
    }

    private Map<String, String> settings(int index) {
        String host = nodes.get(index).name();
        int replicas = Math.min(nodes.size(), MOST_REPLICAS);
        var settings = new TreeMap<String, String>();
        settings.put("process.roles", "broker,controller");
        settings.put("node.id", Integer.toString(index + 1));
        settings.put("controller.quorum.voters", IntStream.range(0, nodes.size())
                .mapToObj(i -> i + 1 + "@" + nodes.get(i).name() + ":" + CONTROLLER_PORT)
                .collect(Collectors.joining(",")));
        settings.put("controller.listener.names", "CONTROLLER");
        settings.put("listeners", "PLAINTEXT://" + host + ":" + PORT + ",CONTROLLER://" + host + ":" + CONTROLLER_PORT);
        settings.put("log.dirs", LOG_DIRECTORY);
        settings.put("default.replication.factor", Integer.toString(replicas));
        settings.put("offsets.topic.replication.factor", Integer.toString(replicas));
        settings.put("min.insync.replicas", Integer.toString(replicas / 2 + 1));
        for (String topic : List.of("transaction.state.log", "share.coordinator.state.topic")) {
            settings.put(topic + ".replication.factor", Integer.toString(replicas));
            settings.put(topic + ".min.isr", Integer.toString(replicas / 2 + 1));
            settings.put(topic + ".num.partitions", "1");
        }
        // Kafka's defaults suit a large machine, and would make each start expensive.
        // The cleaner's default buffer of 128 MB can stay reachable after a kill, so kills would need a large heap.
        settings.putAll(Map.of("offsets.topic.num.partitions", "1", "log.cleaner.dedupe.buffer.size", "2097152",
                "log.index.size.max.bytes", "65536", "num.network.threads", "1", "num.io.threads", "2",
                "background.threads", "2",
                "group.coordinator.threads", "1", "group.initial.rebalance.delay.ms", "0"));
        // An idle controller would write and fsync an empty record twice a second, which serves only the metrics of metadata lag.
        settings.put("metadata.max.idle.interval.ms", "0");
        // Each start would register thousands of metrics as MBeans.
        settings.putAll(Map.of("metric.reporters", "", "metrics.jmx.exclude", ".*"));
        return settings;
    }
}

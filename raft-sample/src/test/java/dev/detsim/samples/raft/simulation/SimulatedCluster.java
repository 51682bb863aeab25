package dev.detsim.samples.raft.simulation;

import dev.detsim.DiskProfile;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.samples.raft.RaftConfig;
import dev.detsim.samples.raft.RaftServer;
import dev.detsim.samples.raft.cluster.Cluster;
import dev.detsim.samples.raft.cluster.Endpoint;
import dev.detsim.samples.raft.core.Limits;
import dev.detsim.samples.raft.core.RaftStatus;
import dev.detsim.samples.raft.core.Timing;
import dev.detsim.samples.raft.storage.RaftStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** Servers of one world, each on a node and a disk of its own, with the properties that must hold for them. */
final class SimulatedCluster {
    private static final int PORT = 7000;
    private static final int RESTART_MILLIS = 100;
    private static final Path DATA = Path.of("/var/lib/raft");
    private final SortedMap<Integer, Endpoint> endpoints = new TreeMap<>();
    private final SafetyProperties safety = new SafetyProperties();
    private final IntFunction<Timing> timings;
    private final Limits limits;
    private final Storages storages;
    private final RaftServer[] servers;
    private final List<Node> nodes;

    /** Opens a server's storage. */
    interface Storages {
        RaftStorage open(Path directory) throws IOException;
    }

    private SimulatedCluster(Sim sim, int size, IntFunction<Timing> timings, Limits limits, Storages storages) {
        this.timings = timings;
        this.limits = limits;
        this.storages = storages;
        servers = new RaftServer[size + 1];
        nodes = sim.nodes("n", size);
        for (int id = 1; id <= size; id++) {
            endpoints.put(id, new Endpoint("n" + id, PORT));
        }
    }

    /** Starts a cluster with the default configuration. */
    static SimulatedCluster start(Sim sim, int size, Storages storages) {
        return start(sim, size, _ -> Timing.DEFAULT, Limits.DEFAULT, storages);
    }

    /** Starts a cluster with the size and the configuration of a shape. */
    static SimulatedCluster start(Sim sim, Shape shape, Storages storages) {
        return start(sim, shape.servers(), _ -> shape.timing(), shape.limits(), storages);
    }

    /** Starts a cluster whose servers ask for their timing, by their ID, at each start. */
    static SimulatedCluster start(Sim sim, int size, IntFunction<Timing> timings, Limits limits, Storages storages) {
        return new SimulatedCluster(sim, size, timings, limits, storages).start(sim);
    }

    private SimulatedCluster start(Sim sim) {
        startNodes();
        new SafetyMonitor(safety, servers).watch(sim);
        return this;
    }

    private void startNodes() {
        for (int id = 1; id <= nodes.size(); id++) {
            int self = id;
            nodes.get(id - 1).disk(DiskProfile.ADVERSARY).main(() -> keepRunning(self)).start();
        }
    }

    /** As a service manager does: a server that has stopped because its disk failed is started again. */
    private void keepRunning(int id) throws IOException, InterruptedException {
        while (true) {
            try {
                runServer(id);
            } catch (IOException | IllegalStateException e) {
                if (!diskHasFailed(e)) {
                    throw e;
                }
                Thread.sleep(RESTART_MILLIS);
            }
        }
    }

    private static boolean diskHasFailed(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(cause -> cause instanceof IOException && "Input/output error".equals(cause.getMessage()));
    }

    private void runServer(int id) throws IOException, InterruptedException {
        RaftConfig config =
                new RaftConfig(id, endpoints.get(id), new Cluster(endpoints), DATA, timings.apply(id), limits);
        ServerRecorder recorder = new ServerRecorder(id, storages.open(DATA), safety::report);
        try (RaftServer server = new RaftServer(config, recorder, recorder)) {
            if (servers[id] != null) {
                safety.report(new ServerEvent.Restarted(servers[id].status(), server.status()));
            }
            servers[id] = server;
            server.start();
            server.awaitTermination();
        }
    }

    List<Node> nodes() {
        return nodes;
    }

    SortedMap<Integer, Endpoint> endpoints() {
        return endpoints;
    }

    int snapshots() {
        return safety.snapshots();
    }

    int elections() {
        return safety.elections();
    }

    private Stream<RaftStatus> statuses() {
        return Stream.of(servers).filter(Objects::nonNull).map(RaftServer::status);
    }

    /** Whether all servers have applied the same entries, at least up to {@code index}. */
    boolean haveApplied(long index) {
        return statuses().count() == nodes.size() && statuses().allMatch(s -> s.lastApplied() >= index);
    }

    /** Returns the index of the last entry that a server has applied. */
    long applied(int id) {
        return servers[id] == null ? 0 : servers[id].status().lastApplied();
    }

    /** The highest index that any server knows to be committed. */
    long committed() {
        return statuses().mapToLong(RaftStatus::commitIndex).max().orElse(0);
    }
}

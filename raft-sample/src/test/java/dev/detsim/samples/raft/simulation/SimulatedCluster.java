package dev.detsim.samples.raft.simulation;

import dev.detsim.DiskProfile;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.samples.raft.RaftConfig;
import dev.detsim.samples.raft.RaftServer;
import dev.detsim.samples.raft.cluster.Cluster;
import dev.detsim.samples.raft.cluster.Endpoint;
import dev.detsim.samples.raft.core.RaftStatus;
import dev.detsim.samples.raft.core.Role;
import dev.detsim.samples.raft.core.Timing;
import dev.detsim.samples.raft.storage.RaftStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Servers of one world, each on a node and a disk of its own, with the properties that must hold for them. */
final class SimulatedCluster {
    private static final int PORT = 7000;
    private static final int RESTART_MILLIS = 100;
    private static final Path DATA = Path.of("/var/lib/raft");
    private final SortedMap<Integer, Endpoint> endpoints = new TreeMap<>();
    private final SafetyProperties safety = new SafetyProperties();
    private final Storages storages;
    private final RaftServer[] servers;
    private final List<Node> nodes;

    /** Opens a server's storage. */
    interface Storages {
        RaftStorage open(Path directory) throws IOException;
    }

    private SimulatedCluster(Sim sim, int size, Storages storages) {
        this.storages = storages;
        servers = new RaftServer[size + 1];
        nodes = sim.nodes("n", size);
        for (int id = 1; id <= size; id++) {
            endpoints.put(id, new Endpoint("n" + id, PORT));
        }
    }

    /** A cluster that runs, and whose properties are checked after every step. */
    static SimulatedCluster start(Sim sim, int size, Storages storages) {
        SimulatedCluster cluster = new SimulatedCluster(sim, size, storages);
        cluster.startNodes();
        SafetyProperties safety = cluster.safety;
        Supplier<Stream<RaftStatus>> statuses = cluster::statuses;
        sim.always("persistent state", cluster.explained(safety::persistentState));
        sim.always("election safety", cluster.explained(safety::electionSafety));
        sim.always("leader rules", cluster.explained(cluster
                .eachLeader(leader -> safety.leaderRules(leader) && safety.committedOnMajority(leader, statuses))));
        sim.always("follower rules", 4, cluster.explained(cluster.eachServer(safety::followsElectedLeader)));
        sim.always("state machine safety", cluster.explained(safety::stateMachineSafety));
        sim.always("exactly once", cluster.explained(safety::exactlyOnce));
        sim.always("one vote per term", cluster.explained(safety::oneVotePerTerm));
        sim.always("leader completeness", 16, cluster.explained(cluster.eachLeader(safety::leaderCompleteness)));
        sim.always("log matching", 64, cluster.explained(cluster::logMatching));
        return cluster;
    }

    /** Returns an invariant that fails with the description of the violation and the status of each server. */
    private BooleanSupplier explained(BooleanSupplier invariant) {
        return () -> {
            if (!invariant.getAsBoolean()) {
                throw new AssertionError(statuses().map(RaftStatus::toString)
                        .collect(Collectors.joining("\n", safety.violation() + "\n", "")));
            }
            return true;
        };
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
        RaftConfig config = new RaftConfig(id, endpoints.get(id), new Cluster(endpoints), DATA, Timing.DEFAULT);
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

    private BooleanSupplier eachLeader(Predicate<RaftStatus> rule) {
        return eachServer(server -> server.role() != Role.LEADER || rule.test(server));
    }

    private BooleanSupplier eachServer(Predicate<RaftStatus> rule) {
        return () -> {
            for (RaftServer s : servers) {
                if (s != null && !rule.test(s.status())) {
                    return false;
                }
            }
            return true;
        };
    }

    private boolean logMatching() {
        for (int i = 2; i < servers.length; i++) {
            RaftServer a = servers[i - 1];
            RaftServer b = servers[i];
            if (a != null && b != null && !SafetyProperties.logMatching(a.status().log(), b.status().log())) {
                return safety.violated("n" + (i - 1) + " and n" + i
                        + " have an entry of the same index and term, but differ in it or just before it");
            }
        }
        return true;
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

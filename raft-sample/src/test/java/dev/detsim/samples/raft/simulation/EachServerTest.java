package dev.detsim.samples.raft.simulation;

import static java.util.Objects.requireNonNull;

import dev.detsim.Faults;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import dev.detsim.samples.raft.client.RaftClient;
import dev.detsim.samples.raft.client.RaftClientException;
import dev.detsim.samples.raft.storage.FileStorage;
import dev.detsim.workload.KeyValueWorkload;
import dev.detsim.workload.SetWorkload;
import dev.detsim.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.IntStream;

/** Each server answers and catches up after the faults, a majority works without the rest, and no server shows a likely bug. */
class EachServerTest {
    private static final Duration FAULTY = Duration.ofSeconds(3);
    private static final Duration RECOVERY = Duration.ofSeconds(5);

    @Simulation(seeds = 6, timeLimit = "60s", races = "off", symptoms = "fail")
    void eachServerCatchesUp(Sim sim) throws Exception {
        var cluster = start(sim);
        var indexes = new ConcurrentSkipListMap<Long, Long>();
        run(new SetWorkload(client -> new Replica(cluster, client + 1, connect(cluster, client), indexes))
                .withMinorityFailure(), cluster, sim);
    }

    @Simulation(seeds = 6, timeLimit = "60s", races = "off", symptoms = "fail")
    void theMajorityWorksAlone(Sim sim) throws Exception {
        var cluster = start(sim);
        run(store(cluster).withMinorityFailure(), cluster, sim);
    }

    /** Runs the same without a lasting failure. */
    static void withoutMinorityFailure(Sim sim) throws Exception {
        var cluster = start(sim);
        run(store(cluster), cluster, sim);
    }

    private static SimulatedCluster start(Sim sim) {
        var cluster = SimulatedCluster.start(sim, 3, FileStorage::new);
        sim.neverLogs("stops because of a failure");
        sim.faults(Faults.swarm(), cluster.nodes());
        return cluster;
    }

    /** Each client keeps its session, because a server that is cut off could not open another one. */
    private static KeyValueWorkload store(SimulatedCluster cluster) {
        var clients = IntStream.range(0, 3).mapToObj(client -> new KeyValueClient(connect(cluster, client))).toList();
        return new KeyValueWorkload(clients::get);
    }

    /** The client knows only its own server, and the leaders to which that server redirects it. */
    private static RaftClient connect(SimulatedCluster cluster, int client) {
        return new RaftClient(List.of(requireNonNull(cluster.endpoints().get(client + 1))), KeyValueClient.TIMING);
    }

    private static void run(Workload<?, ?, ?> workload, SimulatedCluster cluster, Sim sim) throws Exception {
        workload.servers(cluster.nodes()).operations(60).duration(FAULTY).recovery(RECOVERY)
                .neverHappened(RaftClientException.NotApplied.class::isInstance).run(sim);
    }

    /**
     * Writes through the leader, and reads the elements that its own server has applied.
     *
     * @param indexes for each element that was added, a log index that includes it
     */
    private record Replica(SimulatedCluster cluster, int id, RaftClient client,
            Map<Long, Long> indexes) implements SetWorkload.Client {
        @Override
        public void add(long element) throws RaftClientException {
            client.put("element " + element, "");
            indexes.put(element, cluster.committed());
        }

        @Override
        public List<Long> read() {
            long applied = cluster.applied(id);
            return indexes.entrySet().stream().filter(element -> element.getValue() <= applied).map(Map.Entry::getKey)
                    .toList();
        }

        @Override
        public void close() {
            client.close();
        }
    }
}

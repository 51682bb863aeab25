package dev.detsim.samples.raft.simulation;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Sim;
import dev.detsim.samples.raft.client.RaftClient;
import dev.detsim.samples.raft.client.RaftClientException;
import dev.detsim.samples.raft.simulation.SimulatedCluster.Storages;
import dev.detsim.workload.KeyValueWorkload;
import java.time.Duration;
import java.util.List;

/**
 * Five servers and three clients. For ten seconds, processes, links, the whole network and the power fail, while an operator takes servers
 * out of the cluster and back.
 */
final class RaftScenario {
    /** At times only one server is left: nothing may be answered then, but what was promised still holds. */
    static final Faults HARSH =
            Faults.swarm().with(FaultKind.DISK_ERROR).quorum(1).pace(Duration.ofMillis(200), Duration.ofMillis(150));
    private static final int SERVERS = 5;
    private static final Duration FAULTY = Duration.ofSeconds(10);
    private static final Duration RECOVERY = Duration.ofSeconds(5);
    /** Fewer successful operations would show little. */
    private static final int OPERATIONS = 100;

    private RaftScenario() {
    }

    /** Checks that the clients see a linearizable store, and that the cluster makes progress after the faults. */
    static void run(Sim sim, Faults faults, Storages storages) throws Exception {
        SimulatedCluster cluster = SimulatedCluster.start(sim, SERVERS, storages);
        sim.faults(faults, cluster.nodes());
        Operator operator = Operator.start(cluster.endpoints(), FAULTY);
        var servers = List.copyOf(cluster.endpoints().values());

        new KeyValueWorkload(client -> new KeyValueClient(new RaftClient(servers, KeyValueClient.TIMING)))
                .withCompareAndSet()
                .operations(400).duration(FAULTY).recovery(RECOVERY).minimumSuccesses(OPERATIONS)
                .neverHappened(RaftClientException.NotApplied.class::isInstance).run(sim);

        sim.count("changes of servers", operator.finish());
        long index = cluster.committed();
        sim.eventually("all servers apply the committed entries", RECOVERY, () -> cluster.haveApplied(index));
        sim.count("elections", cluster.elections());
        sim.count("snapshots installed", cluster.snapshots());
    }
}

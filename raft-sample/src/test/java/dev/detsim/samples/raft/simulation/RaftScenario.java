package dev.detsim.samples.raft.simulation;

import dev.detsim.CustomFault;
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
 * Three clients use a cluster of the seed's {@link Shape}. For four seconds, processes, links, the whole network and the power fail, while an
 * operator takes servers out of the cluster and back.
 */
final class RaftScenario {
    /** Faults that make servers recover from their disks and truncate their logs. At times only one server is left. */
    static final Faults HARSH =
            Faults.swarm().only(FaultKind.POWER_OFF, FaultKind.KILL, FaultKind.DISK_ERROR, FaultKind.PARTITION)
                    .quorum(1)
                    .pace(Duration.ofMillis(60), Duration.ofMillis(150));
    private static final Duration FAULTY = Duration.ofSeconds(4);
    private static final Duration RECOVERY = Duration.ofSeconds(5);

    private RaftScenario() {
    }

    /** Checks that the clients see a linearizable store, and that the cluster makes progress after the faults. */
    static void run(Sim sim, Faults faults, Storages storages) throws Exception {
        Shape shape = Shape.of(sim.seed());
        SimulatedCluster cluster = SimulatedCluster.start(sim, shape, storages);
        var servers = List.copyOf(cluster.endpoints().values());
        sim.faults(faults, cluster.nodes(), removal(cluster, new RaftClient(servers, shape.clientTiming())));

        new KeyValueWorkload(
                _ -> new KeyValueClient(new RaftClient(servers, shape.clientTiming()), shape.hasLongKeys()))
                .withCompareAndSet().keys(shape.keys())
                .operations(shape.operations()).duration(FAULTY).recovery(RECOVERY)
                .neverHappened(RaftClientException.NotApplied.class::isInstance).run(sim);

        long index = cluster.committed();
        sim.eventually("all servers apply the committed entries", RECOVERY, () -> cluster.haveApplied(index));
        sim.count("elections", cluster.elections());
        sim.count("snapshots installed", cluster.snapshots());
    }

    /** Takes a server out of the cluster, and adds it again. Servers are numbered from 1. */
    private static CustomFault removal(SimulatedCluster cluster, RaftClient operator) {
        return CustomFault.of("remove-server", node -> remove(operator, cluster.nodes().indexOf(node) + 1))
                .endingWith(node -> {
                    int id = cluster.nodes().indexOf(node) + 1;
                    operator.addServer(id, cluster.endpoints().get(id));
                });
    }

    /** Retries, because a removal that fails during another fault would otherwise miss the elections that follow. */
    private static void remove(RaftClient operator, int id) throws RaftClientException {
        while (true) {
            try {
                operator.removeServer(id);
                return;
            } catch (RaftClientException e) {
                if (Thread.currentThread().isInterrupted()) {
                    throw e;
                }
            }
        }
    }
}

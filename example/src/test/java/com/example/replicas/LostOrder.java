package com.example.replicas;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import dev.detsim.workload.SetWorkload;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** The README's failing cluster test. Surefire runs it only with {@code -Dtest=LostOrder}. */
class LostOrder {
    @Simulation(seeds = 100)
    void everyServerGetsEveryOrder(Sim sim) throws Exception {
        List<Node> servers = sim.nodes("server", 3);
        for (Node server : servers) {
            server.main(Replica.class, server.name()).start().awaitPort(7000, Duration.ofSeconds(10));
        }
        sim.faults(Faults.swarm().only(FaultKind.PARTITION), servers);
        new SetWorkload(index -> new OrderClient(servers.get(index).name())).operations(10).run(sim);
    }

    record OrderClient(String host) implements SetWorkload.Client {
        @Override
        public void add(long order) throws IOException {
            String reply = Replica.call(host, "add " + order, 3000);
            if (!reply.equals("ok")) {
                throw new IOException("order " + order + " was not accepted: " + reply);
            }
        }

        @Override
        public List<Long> read() throws IOException {
            return Replica.call(host, "list", 3000).lines().map(Long::valueOf).toList();
        }
    }
}

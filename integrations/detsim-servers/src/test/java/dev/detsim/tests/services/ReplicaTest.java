package dev.detsim.tests.services;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import dev.detsim.servers.Redis;
import java.util.List;
import redis.clients.jedis.Jedis;

class ReplicaTest {
    @Simulation(seeds = 3)
    void aReplicaCatchesUpAfterAPartition(Sim sim) throws Exception {
        Redis primary = Redis.start(sim, "primary", "repl-diskless-sync-delay 0");
        Redis replica = Redis.start(sim, "replica", "replicaof primary 6379");
        try (var writer = new Jedis("primary", 6379, 60_000); var reader = new Jedis("replica", 6379)) {
            writer.set("stock", "5");
            assertEquals(1, writer.waitReplicas(1, 30_000));

            var partition = sim.network().partition(List.of(primary.node()), List.of(replica.node()));
            writer.decr("stock");
            assertEquals(0, writer.waitReplicas(1, 1_000));
            assertEquals("5", reader.get("stock"));

            partition.close();
            assertEquals(1, writer.waitReplicas(1, 30_000));
            assertEquals("4", reader.get("stock"));
        }
    }
}

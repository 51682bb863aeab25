package dev.detsim.tests.servers;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.servers.Redis;
import dev.detsim.workload.LockWorkload;
import java.util.ArrayList;
import java.util.List;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** A Redis primary, a replica and three Sentinels, with default faults. */
final class Sentinels {
    private Sentinels() {
    }

    private static List<Node> start(Sim sim) throws InterruptedException {
        String[] durable = {"appendonly yes", "appendfsync always", "repl-diskless-sync-delay 0"};
        Node primary = Redis.start(sim, "primary", durable).node();
        String address = primary.address().getHostAddress() + " 6379";
        var nodes = new ArrayList<>(List.of(primary,
                Redis.start(sim, "replica", String.join("\n", durable), "replicaof " + address).node()));
        Thread.sleep(1_500);
        for (int i = 0; i < 3; i++) {
            nodes.add(Redis.start(sim, "sentinel" + i, "sentinel monitor main " + address + " 2",
                    "sentinel down-after-milliseconds main 500", "sentinel failover-timeout main 2000").node());
        }
        Thread.sleep(3_000);
        return nodes;
    }

    /** Increments a counter during faults, and once after them. A failover may lose increments, so the total is not checked. */
    static void count(Sim sim) throws InterruptedException {
        sim.faults(Faults.swarm(), start(sim));
        for (int i = 0; i < 20; i++) {
            sim.count(tryIncrement(i) ? "increments" : "errors", 1);
            Thread.sleep(200);
        }
        sim.heal();
        for (int i = 0; !tryIncrement(i); i++) {
            assertTrue(i < 120, "no increment succeeds after the faults");
            Thread.sleep(1_000);
        }
    }

    /** Increments the counter on whichever server the next Sentinel names. */
    private static boolean tryIncrement(int attempt) {
        try (var sentinel = new Jedis("sentinel" + attempt % 3, 26_379, 200);
                var primary = new Jedis(sentinel.sentinelGetMasterAddrByName("main").getFirst(), 6379, 200)) {
            return primary.incr("n") > 0;
        } catch (JedisException unavailable) {
            return false;
        }
    }

    /** Lets three Redisson clients compete for a lock, without waiting for the replica. */
    static void lock(Sim sim) throws Exception {
        List<Node> servers = start(sim);
        List<Node> clients = sim.nodes("client", 3);
        sim.faults(Faults.swarm(), servers);
        new LockWorkload(_ -> connect(servers.subList(2, 5))).clients(clients).run(sim);
    }

    private static LockWorkload.Client connect(List<Node> sentinels) {
        var config = new Config().setThreads(1).setNettyThreads(1).setCheckLockSyncedSlaves(false);
        var servers = config.useSentinelServers().setMasterName("main").setCheckSentinelsList(false)
                .setMasterConnectionMinimumIdleSize(1).setSlaveConnectionMinimumIdleSize(1);
        sentinels.forEach(node -> servers.addSentinelAddress("redis://" + node.address().getHostAddress() + ":26379"));
        RedissonClient redisson = Redisson.create(config);
        return new LockWorkload.Client() {
            @Override
            public boolean tryLock() {
                return redisson.getLock("lock").tryLock();
            }

            @Override
            public void unlock() {
                redisson.getLock("lock").unlock();
            }

            @Override
            public void close() {
                redisson.shutdown();
            }
        };
    }
}

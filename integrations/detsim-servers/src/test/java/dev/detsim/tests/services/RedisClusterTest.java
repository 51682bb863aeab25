package dev.detsim.tests.services;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import dev.detsim.servers.Redis;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;

class RedisClusterTest {
    static final List<String> HOSTS = List.of("redis1", "redis2", "redis3");

    @Simulation(seeds = 3)
    void spreadsKeysOverThreeServers(Sim sim) throws Exception {
        for (String host : HOSTS) {
            Redis.start(sim, host, "cluster-enabled yes");
            try (var server = new Jedis(host, 6379)) {
                int index = HOSTS.indexOf(host);
                server.clusterAddSlotsRange(16_384 * index / 3, 16_384 * (index + 1) / 3 - 1);
                server.clusterMeet(InetAddress.getAllByName("redis1")[0].getHostAddress(), 6379);
            }
        }
        sim.eventually("a cluster", Duration.ofSeconds(30), () -> HOSTS.stream().allMatch(RedisClusterTest::isReady));

        try (var cluster = RedisClusterClient.create(new HostAndPort("redis1", 6379))) {
            for (String key : List.of("tea", "milk", "bread", "jam")) {
                cluster.set(key, "5");
                assertEquals("5", cluster.get(key));
            }
        }
    }

    static boolean isReady(String host) {
        try (var server = new Jedis(host, 6379)) {
            return server.clusterInfo().contains("cluster_state:ok");
        }
    }
}

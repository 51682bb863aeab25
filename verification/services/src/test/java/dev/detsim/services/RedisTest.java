package dev.detsim.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.fppt.jedismock.RedisServer;
import dev.detsim.Delays;
import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import dev.detsim.tests.LongTest;
import io.lettuce.core.RedisClient;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.FutureTask;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.exceptions.JedisDataException;

class RedisTest {
    /** TCP backs off for minutes if each retransmission falls into another partition. */
    private static final int TIMEOUT_MILLIS = 600_000;

    private static Node start(Sim sim) throws InterruptedException {
        Node redis = sim.node("redis")
                .main(() -> RedisServer.newRedisServer(6379, InetAddress.getByName("0.0.0.0")).start()).start();
        Thread.sleep(10_000);
        return redis;
    }

    @Simulation(seeds = 2, races = "off")
    void jedisAndLettuceCountTogetherInTwoSeeds(Sim sim) throws Exception {
        jedisAndLettuceCountTogetherUnderPauses(sim);
    }

    /** Run it with {@code -Ddetsim.check=all} to compare each seed with its replay in another JVM. */
    @LongTest(quickForm = "jedisAndLettuceCountTogetherInTwoSeeds")
    @Simulation(seeds = 50, races = "off")
    void jedisAndLettuceCountTogetherUnderPauses(Sim sim) throws Exception {
        sim.faults(Faults.swarm().only(FaultKind.PAUSE, FaultKind.PARTITION).quorum(0), List.of(start(sim)));
        try (var jedis = new Jedis("redis", 6379, TIMEOUT_MILLIS);
                var lettuce = RedisClient.create("redis://redis:6379?timeout=10m")) {
            var other = new FutureTask<>(() -> {
                var commands = lettuce.connect().sync();
                for (int i = 0; i < 10; i++) {
                    commands.incr("n");
                    Thread.sleep(100);
                }
                return commands.get("n");
            });
            new Thread(other).start();
            for (int i = 0; i < 10; i++) {
                jedis.incr("n");
                Thread.sleep(100);
            }
            sim.heal();
            other.get();
            assertThat(jedis.get("n")).isEqualTo("20");
        }
    }

    @Simulation(seeds = 1, delays = Delays.NONE, races = "off")
    void keysExpireInVirtualTime(Sim sim) throws Exception {
        start(sim);
        try (var jedis = new Jedis("redis", 6379, TIMEOUT_MILLIS)) {
            jedis.set("a", "1");
            jedis.expire("a", 60);
            Thread.sleep(59_000);
            assertThat(jedis.get("a")).isEqualTo("1");
            Thread.sleep(2_000);
            assertThat(jedis.get("a")).isNull();
        }
    }

    /** The manual lists these limits. */
    @Simulation(seeds = 1, delays = Delays.NONE, races = "off")
    void aKillLosesAllDataAndSomeCommandsAreMissing(Sim sim) throws Exception {
        Node redis = start(sim);
        try (var jedis = new Jedis("redis", 6379, TIMEOUT_MILLIS)) {
            jedis.set("a", "1");
            assertThatThrownBy(() -> jedis.xgroupCreate("s", "g", new StreamEntryID(), true))
                    .isInstanceOf(JedisDataException.class);
            assertThatThrownBy(jedis::functionList).isInstanceOf(JedisDataException.class);
            assertThatThrownBy(() -> jedis.eval("return cmsgpack.pack(1)")).isInstanceOf(JedisDataException.class);
        }
        redis.restart();
        Thread.sleep(10_000);
        try (var jedis = new Jedis("redis", 6379, TIMEOUT_MILLIS)) {
            assertThat(jedis.get("a")).isNull();
        }
    }
}

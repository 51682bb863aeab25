package dev.detsim.tests.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Sim;
import dev.detsim.Simulator;
import dev.detsim.runner.SeedSweep;
import dev.detsim.servers.Redis;
import dev.detsim.tests.sharing.SharesJvms;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

@Machine.Traces
class RedisTest {
    @BeforeAll
    static void requireServer() throws IOException {
        Machine.require("redis-server");
    }

    static <T> T ask(Redis redis, Function<Jedis, T> command) throws InterruptedException {
        for (int attempt = 1;; attempt++) {
            try (var jedis = new Jedis(URI.create(redis.url()))) {
                return command.apply(jedis);
            } catch (JedisException down) {
                assertThat(attempt).as("%s", down).isLessThan(50);
                Thread.sleep(500);
            }
        }
    }

    @Test
    void aStopSavesTheDataAndAKillDoesNot() {
        Simulator.seed(0).run(sim -> {
            Redis redis = Redis.start(sim, "redis", "port 7000");
            ask(redis, jedis -> jedis.set("key", "saved"));
            redis.node().stop(Duration.ofSeconds(10));
            assertThat(redis.node().awaitExit(Duration.ofSeconds(10)).status()).isZero();
            redis.node().start();
            ask(redis, jedis -> jedis.set("key", "lost"));
            redis.node().restart();
            assertEquals("saved", ask(redis, jedis -> jedis.get("key")));
        });
    }

    @Test
    void eventsShowCommandsButNoPassword() {
        assertThat(Machine.events(sim -> ask(Redis.start(sim, "redis", "requirepass secret"), jedis -> {
            assertThatThrownBy(() -> jedis.auth("wrong secret")).isInstanceOf(JedisException.class);
            jedis.auth("secret");
            jedis.set("key", "a b");
            jedis.pexpire("key", 900);
            return jedis.blpop(1, "queue") + jedis.get("key");
        }))).containsSubsequence("test#1: SET key \"a b\" -> OK", "test#1: waits in BLPOP queue 1",
                "test#1: GET key -> nil").noneMatch(event -> event.contains("secret"));
    }

    @Test
    void aWrongSettingIsShown() {
        assertThatThrownBy(() -> Simulator.seed(0).run(sim -> Redis.start(sim, "redis", "apendonly yes")))
                .hasMessageContainingAll("exited with the status [1]", "apendonly yes");
    }

    private static void writeOnce(Sim sim, boolean isIdempotent) throws InterruptedException {
        Redis redis = Redis.start(sim, "redis", "appendonly yes", "appendfsync always");
        sim.faults(Faults.swarm().only(FaultKind.KILL).quorum(0), List.of(redis.node()));
        ask(redis, jedis -> isIdempotent ? jedis.set("n", "1") : jedis.incr("n"));
        sim.heal();
        assertEquals("1", ask(redis, jedis -> jedis.get("n")));
    }

    @Tag("slow")
    @Test
    @SharesJvms
    void faultEnumerationFindsARepeatedIncrement() {
        Machine.withOptions(Map.of("detsim.enumerate", "faults"), () -> {
            assertThatThrownBy(() -> SeedSweep.seeds(1).named("increment").run(sim -> writeOnce(sim, false))).asString()
                    .contains("but was: <2>", "sends INCR n to redis", "GET n -> 2", "Replay: verified",
                            "redis-server@")
                    .doesNotContain("Relay", "Selector");
            SeedSweep.seeds(1).named("set").run(sim -> writeOnce(sim, true));
        });
    }

    @Tag("slow")
    @Test
    @SharesJvms
    void aFailoverGivesALockTwoHolders() {
        assertThat(LongStream.range(0, 60).mapToObj(seed -> Simulator.seed(seed).result(Sentinels::lock))
                .flatMap(run -> run.failure().stream()).findFirst()).get().asString().contains("two holders");
    }
}

package dev.detsim.tests.servers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.api.Detsim;
import dev.detsim.junit.Simulation;
import dev.detsim.servers.NativeServer;
import dev.detsim.servers.Redis;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.GenericContainer;
import redis.clients.jedis.Jedis;

/** The tests that {@link ServerOptionsTest} runs. */
final class OptionSamples {
    /** The system property that stands for a later commit. */
    static final String EDITED = "samples.edited";

    private OptionSamples() {
    }

    private static String valueAfterRestart(Sim sim, boolean isDurable) throws InterruptedException {
        Redis redis = Redis.start(sim, "redis", "appendonly " + (isDurable ? "yes" : "no"), "appendfsync always");
        RedisTest.ask(redis, jedis -> jedis.set("key", "kept"));
        redis.node().restart();
        return RedisTest.ask(redis, jedis -> jedis.get("key"));
    }

    private static void runAndStop(Sim sim, String script) throws InterruptedException {
        Node node = NativeServer.command("sh", "-c", script).installOn(sim, sim.node("server")).start();
        Thread.sleep(60_000);
        node.stop(Duration.ofMinutes(2));
        node.awaitExit(Duration.ofMinutes(2));
    }

    static class Simulations {
        @Simulation
        void correct(Sim sim) throws InterruptedException {
            assertEquals("kept", valueAfterRestart(sim, true));
        }

        @Simulation
        void knownBug(Sim sim) throws InterruptedException {
            assertEquals("kept", valueAfterRestart(sim, false));
        }

        /** Only the earlier build has enough seeds, so a later one needs the saved plan. */
        @Simulation
        void lateSeed(Sim sim) throws InterruptedException {
            assertEquals("kept", valueAfterRestart(sim, sim.seed() != 3));
        }

        @Simulation
        void newBug(Sim sim) throws InterruptedException {
            assertEquals("kept", valueAfterRestart(sim, !Boolean.getBoolean(EDITED)));
        }

        @Simulation
        void errorMovesToStop(Sim sim) throws InterruptedException {
            runAndStop(sim, Boolean.getBoolean(EDITED) ? "trap 'exit 1' TERM; sleep 90" : "exit 1");
        }
    }

    static class Plain {
        @Test
        void newBugWithContainer() throws InterruptedException {
            assumeFalse(Detsim.where().isEmpty(), "a run without simulation would contact Docker");
            var redis = new GenericContainer<>("redis:5").withExposedPorts(6379);
            redis.start();
            try (var jedis = new Jedis(redis.getHost(), redis.getFirstMappedPort(), 60_000)) {
                jedis.set("key", "kept");
                jedis.pexpire("key", Boolean.getBoolean(EDITED) ? 600 : 600_000);
                Thread.sleep(1_000);
                assertEquals("kept", jedis.get("key"));
            }
        }
    }
}

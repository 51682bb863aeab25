package dev.detsim.tests.servers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.servers.Redis;
import dev.detsim.tests.jvm.AnotherJvm;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** Under the restrictions of a default container, servers run exactly as they do without them. */
@Machine.Traces
@Tag("slow")
class DefaultContainerTest {
    @Test
    void eachRunHasTheSameOutputAndHash() throws Exception {
        Machine.require("redis-server");
        String probe = Machine.probe();
        assertThat(AnotherJvm.of(DefaultContainerTest.class, probe).under(probe, "in_container").withOwnOptions().run()
                .succeeded()).containsSubsequence(results(probe));
    }

    public static void main(String[] args) {
        results(args[0]).forEach(System.out::println);
    }

    private static List<String> results(String probe) {
        var lines = new ArrayList<String>();
        for (String scenario : List.of("addresses", "spins", "children", "signals", "sockets", "owners", "descriptors",
                "expirations", "endings")) {
            var output = new StringBuilder();
            lines.add(hash(sim -> output.append(Machine.run(sim, sim.node("server"), probe, scenario, "resets"))));
            lines.addAll(output.toString().lines().toList());
        }
        lines.add(hash(sim -> {
            Redis.start(sim, "cache");
            try (var client = new Jedis("cache", 6379)) {
                client.set("key", "value");
                client.bgsave();
                Thread.sleep(1_000);
                assertThat(client.info("persistence")).contains("rdb_saves:1", "rdb_last_bgsave_status:ok");
            }
        }));
        return lines;
    }

    private static String hash(SimBody body) {
        return "hash " + Simulator.seed(1).run(body).hash();
    }
}

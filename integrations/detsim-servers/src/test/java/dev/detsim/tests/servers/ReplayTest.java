package dev.detsim.tests.servers;

import dev.detsim.check.Isolation;
import dev.detsim.runner.SeedSweep;
import dev.detsim.servers.MariaDb;
import java.io.IOException;
import java.sql.Connection;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** With default faults and two worlds at once, each seed has the same trace hash in another JVM. {@code -Ddetsim.seeds} runs more seeds. */
@Machine.Traces
@Tag("slow")
class ReplayTest {
    private static void assertReplays(String program, SeedSweep.Body body) throws IOException {
        Machine.require(program);
        Machine.withOptions(Map.of("detsim.check", "all", "detsim.parallel", "2"),
                () -> SeedSweep.seeds(6).named(program).races("off").run(body));
    }

    @Test
    void redisWithSentinel() throws IOException {
        assertReplays("redis-server", Sentinels::count);
    }

    @Test
    void serializableMariaDb() throws IOException {
        assertReplays("mariadbd", sim -> Sql.appendToLists(sim, MariaDb.start(sim, "db"),
                Connection.TRANSACTION_SERIALIZABLE, Isolation.SERIALIZABLE));
    }
}

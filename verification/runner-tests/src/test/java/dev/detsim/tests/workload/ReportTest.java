package dev.detsim.tests.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Sim;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.Kind;
import dev.detsim.runner.SeedSweep;
import dev.detsim.tests.sharing.SharesJvms;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a user sees when a workload fails. */
@SharesJvms
class ReportTest {
    private static final Pattern VIEWER = Pattern.compile("Trace viewer: (.*)");

    private static void staleCache(Sim sim) throws Exception {
        StaleCache.keyValue(new Server(sim)).keys(1).operations(20).run(sim);
    }

    @Tag("slow")
    @Test
    void shrinkingRemovesClientsAndOperations() {
        assertThatThrownBy(() -> SeedSweep.seeds(10).named("stale-cache").run(ReportTest::staleCache)).asString()
                .contains("not linearizable", "Replay: verified").containsPattern(VIEWER)
                .containsPattern("Minimal trigger: [2-5] operations \\(shrunk from .*6\\d operations\\)")
                .containsPattern("\n  operations client\\d/\\w+ .*\n")
                .containsPattern("(?s)causal chain.* client\\d +get k0 -> ");
    }

    @Test
    void recordingTheOperationsDoesNotChangeTheRun() {
        for (int seed = 0; seed < 10; seed++) {
            var plain = Worlds.run(RunOptions.of(seed), ReportTest::staleCache);
            var recorded = Worlds.run(RunOptions.of(seed).recorded(), ReportTest::staleCache);

            assertThat(recorded.hash()).isEqualTo(plain.hash());
            assertThat(recorded.events()).anyMatch(event -> event.kind() == Kind.CLIENT);
        }
    }
}

package dev.detsim.tests.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

/** One aborted test must not hide a failure of its class as a whole. */
class AbortedTestTest {
    static class LeavesAThread {
        @Test
        void aborts() {
            abort("not here");
        }

        @Test
        void leavesAThread() {
            Executors.newFixedThreadPool(1).execute(() -> {
            });
        }
    }

    @Test
    void theClassStillFails() {
        var run = Run.of(
                Map.of("detsim.all", "true", "detsim.strict", "true", "detsim.seeds", "1", "detsim.explain", "0"),
                List.of(selectClass(LeavesAThread.class)));
        assertThat(run.failures()).anyMatch(failure -> failure.toString().contains("left threads running"));
    }
}

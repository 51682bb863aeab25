package dev.detsim.tests.search;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Random faults come at the rate that the user asks for, and give a node time to start. */
class FaultRateTest {
    private static final Faults KILLS = Faults.swarm().only(FaultKind.KILL);

    private static long kills(String option) {
        var run = Worlds.run(RunOptions.of(PlanText.parse("format 5\n" + option)), sim -> {
            sim.faults(KILLS, List.of(sim.node("n").main(() -> listen(() -> {})).start()));
            Thread.sleep(Duration.ofSeconds(500));
        });
        return requireNonNull(run.counters().get("drawn.kill"));
    }

    private static void listen(Runnable onStart) throws Exception {
        try (var listener = new ServerSocket(80)) {
            onStart.run();
            listener.accept().close();
        }
    }

    @Test
    void theOptionScalesTheNumberOfFaults() {
        double usual = kills("");

        assertThat(kills("option faultrate 0.25") / usual).isBetween(0.17, 0.33);
        assertThat(kills("option faultrate 4") / usual).isBetween(3.0, 5.0);
    }

    private static int starts(long seed) {
        var starts = new AtomicInteger();
        Worlds.run(RunOptions.of(PlanText.parse("format 5\nseed " + seed)), sim -> {
            sim.faults(KILLS, List.of(sim.node("slow").main(() -> {
                Thread.sleep(3000);
                listen(starts::incrementAndGet);
            }).start()));
            Thread.sleep(Duration.ofSeconds(60));
        });
        return starts.get();
    }

    /** The gaps between kills are much shorter than the three seconds that the node needs. */
    @Test
    void aNodeThatStartsSlowlyStillGetsToServe() {
        for (long seed = 0; seed < 10; seed++) {
            assertThat(starts(seed)).isGreaterThanOrEqualTo(5);
        }
    }
}

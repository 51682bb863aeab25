package dev.detsim.tests.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.Simulator;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Some outages end just when one of the program's timeouts expires. */
@Tag("slow")
class TimerEdgeTest {
    /** The bug: the server cannot handle a heartbeat in the 20 ms in which it removes an expired session. */
    private static void keepsASession(Sim sim) throws InterruptedException {
        var heartbeats = new Semaphore(0);
        sim.node("server").main(() -> {
            while (true) {
                if (!heartbeats.tryAcquire(30, TimeUnit.SECONDS)) {
                    assertThat(heartbeats.tryAcquire(20, TimeUnit.MILLISECONDS)).isFalse();
                    heartbeats.acquire();
                }
            }
        }).start();
        Node client = sim.node("client").main(() -> {
            for (;; Thread.sleep(1000)) {
                heartbeats.release();
            }
        }).start();
        sim.faults(Faults.swarm().only(FaultKind.PAUSE).withLongOutages(), List.of(client));
        Thread.sleep(120_000);
    }

    @Test
    void aHeartbeatArrivesWhileItsSessionExpires() {
        long failing = LongStream.range(0, 300)
                .filter(seed -> !Simulator.seed(seed).result(TimerEdgeTest::keepsASession).passed()).count();
        System.out.println("RESULT " + failing + " of 300 seeds");

        assertThat(failing).isGreaterThanOrEqualTo(5);
    }
}

package dev.detsim.tests.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.detsim.Faults;
import dev.detsim.Sim;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A reordering fault that names its receivers delays only the packets to them. */
class LatePacketsTest {
    private static final int SENT = 2000;
    private static final String PLAN = """
            seed 1
            delays none
            faults listed
            fault reordering n1 at 0.5s for 5s of 50%
            """;

    /** Records the travel time of each message, in milliseconds. */
    private static void receive(Sim sim, List<Long> times) throws InterruptedException {
        var mailbox = sim.network().mailbox();
        while (times.size() < SENT) {
            long sent = mailbox.receive(Long.class).message();
            times.add(System.currentTimeMillis() - sent);
        }
    }

    private static void send(Sim sim, List<Long> toNamed, List<Long> toOther) throws InterruptedException {
        sim.faults(Faults.swarm(), List.of(sim.node("n1").main(() -> receive(sim, toNamed)).start(),
                sim.node("n2").main(() -> receive(sim, toOther)).start()));
        Thread.sleep(1000);
        for (int i = 0; i < SENT; i++) {
            sim.network().mailbox().send("n1", System.currentTimeMillis());
            sim.network().mailbox().send("n2", System.currentTimeMillis());
            Thread.sleep(1);
        }
        Thread.sleep(4000);
    }

    /** The tolerances are three standard deviations. */
    @Test
    void delaysAreSpreadOverAllOrdersOfMagnitude() {
        var toNamed = new ArrayList<Long>();
        var toOther = new ArrayList<Long>();
        var run = Worlds.run(RunOptions.of(PlanText.parse(PLAN)), sim -> send(sim, toNamed, toOther));

        assertThat(run.failure()).isEmpty();
        assertThat(toOther).hasSize(SENT).allMatch(millis -> millis < 10);
        assertThat(toNamed).hasSize(SENT).allMatch(millis -> millis < 3010);
        assertThat(toNamed.stream().filter(millis -> millis >= 10).count()).isCloseTo(SENT / 2, within(67L));
        assertThat(toNamed.stream().filter(millis -> millis >= 300).count()).isCloseTo(404, within(54L));
    }
}

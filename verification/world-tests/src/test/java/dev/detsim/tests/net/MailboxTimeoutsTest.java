package dev.detsim.tests.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Simulator;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.Test;

class MailboxTimeoutsTest {
    @Test
    void aTimeoutWithoutEndDoesNotExpire() {
        for (var forever : List.of(Duration.ofNanos(Long.MAX_VALUE), ChronoUnit.FOREVER.getDuration())) {
            Simulator.seed(0).run(sim -> {
                var mine = sim.network().mailbox();
                sim.node("server").main(() -> {
                    var mailbox = sim.network().mailbox();
                    mailbox.answer(mailbox.receive(String.class, forever), "pong");
                }).start();
                Thread.sleep(1_000);

                assertThat(mine.ask("server", "ping", String.class, forever)).isEqualTo("pong");
            });
        }
    }
}

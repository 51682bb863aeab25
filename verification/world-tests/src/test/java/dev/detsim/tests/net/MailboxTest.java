package dev.detsim.tests.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Mailbox;
import dev.detsim.Mailbox.Letter;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

/** Messages without sockets. */
class MailboxTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    private record Add(int number) {
    }

    private record Sum(int number) {
    }

    private record Note(String text) {
    }

    /** A node that adds up what it is told to add. */
    private static Node adder(Sim sim) throws InterruptedException {
        Node adder = sim.node("adder").main(() -> {
            Mailbox mailbox = sim.network().mailbox();
            for (int sum = 0;;) {
                Letter<Add> request = mailbox.receive(Add.class);
                sum += request.message().number();
                mailbox.answer(request, new Sum(sum));
            }
        }).start();
        Thread.sleep(1);
        return adder;
    }

    @Test
    void requestsAreAnswered() {
        passes(sim -> {
            adder(sim);
            Mailbox mailbox = sim.network().mailbox();
            Duration start = sim.now();
            assertThat(mailbox.ask("adder", new Add(1), Sum.class, SECOND)).isEqualTo(new Sum(1));
            assertThat(mailbox.ask("adder", new Add(2), Sum.class, SECOND)).isEqualTo(new Sum(3));
            assertThat(sim.now().minus(start)).isBetween(Duration.ofMillis(2), Duration.ofMillis(10));
        });
    }

    @Test
    void messagesAreTakenByType() {
        passes(sim -> {
            Mailbox mailbox = sim.network().mailbox();
            mailbox.send("test", new Note("first"));
            mailbox.send("test", new Add(5));
            assertThat(mailbox.receive(Add.class)).isEqualTo(new Letter<>("test", new Add(5), 0));
            assertThat(mailbox.receive(Note.class).message().text()).isEqualTo("first");
            assertThatThrownBy(() -> mailbox.receive(Object.class, SECOND)).isInstanceOf(TimeoutException.class)
                    .hasMessage("no Object within PT1S of virtual time");
        });
    }

    @Test
    void rulesSeeWhatIsSent() {
        passes(sim -> {
            adder(sim);
            Mailbox mailbox = sim.network().mailbox();
            try (var _ = sim.network().only(packet -> packet.message() instanceof Sum).loss(1)) {
                assertThatThrownBy(() -> mailbox.ask("adder", new Add(1), Sum.class, SECOND))
                        .isInstanceOf(TimeoutException.class);
            }
            assertThat(mailbox.ask("adder", new Add(1), Sum.class, SECOND)).as("both were added")
                    .isEqualTo(new Sum(2));
        });
    }

    @Test
    void killedProcessesGetNothing() {
        passes(sim -> {
            Node adder = adder(sim);
            Mailbox mailbox = sim.network().mailbox();
            adder.kill();
            assertThatThrownBy(() -> mailbox.ask("adder", new Add(1), Sum.class, SECOND))
                    .isInstanceOf(TimeoutException.class);
            adder.restart();
            Thread.sleep(1);
            assertThat(mailbox.ask("adder", new Add(1), Sum.class, SECOND)).isEqualTo(new Sum(1));
        });
    }

    @Test
    void mistakesAreNamed() {
        passes(sim -> {
            Mailbox mailbox = sim.network().mailbox();
            assertThatThrownBy(() -> mailbox.send("nobody", new Note("x"))).isInstanceOf(IllegalArgumentException.class)
                    .hasMessage("message to node [nobody]: expected the name of a node in this simulation");
            assertThatThrownBy(() -> mailbox.answer(new Letter<>("test", new Note("x"), 0), "y"))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageStartingWith("answer to [Letter[from=test, ")
                    .hasMessageEndingWith("sent with Mailbox.ask; use Mailbox.send to reply to other messages");
        });
    }

    private static void passes(SimBody body) {
        for (long seed : List.of(1L, 2L, 3L)) {
            var run = Worlds.run(RunOptions.of(seed), body);
            run.failure().ifPresent(e -> {
                throw new AssertionError("seed " + seed, e);
            });
            assertThat(Worlds.run(RunOptions.of(seed), body).hash()).isEqualTo(run.hash());
        }
    }
}

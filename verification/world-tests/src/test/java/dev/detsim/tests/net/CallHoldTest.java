package dev.detsim.tests.net;

import static dev.detsim.tests.net.TwoNodes.drain;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Call;
import dev.detsim.CallHold;
import dev.detsim.Mailbox;
import dev.detsim.Simulator;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

/** The rules of scripts, which are the same for all protocols, with mailboxes. */
class CallHoldTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    private record Put(String key) {
    }

    private record Login(String user, String password) {
    }

    @Test
    void laterMessagesOvertakeAHeldOne() {
        TwoNodes.run(nodes -> {
            Mailbox a = nodes.mailbox(nodes.a());
            Mailbox b = nodes.mailbox(nodes.b());
            CallHold first = nodes.network().calls("Put").holdNext();
            a.send("b", new Put("x"));
            a.send("b", new Put("y"));
            assertThat(first.await().request().value()).isEqualTo(new Put("x"));
            Thread.sleep(5000);
            assertThat(drain(b, Put.class)).containsExactly(new Put("y"));

            nodes.a().kill();
            first.release();
            assertThat(b.receive(Put.class, SECOND).message()).isEqualTo(new Put("x"));
        });
    }

    @Test
    void aHoldSelectsByMethodCallerTargetAndContent() {
        TwoNodes.run(nodes -> {
            Mailbox a = nodes.mailbox(nodes.a());
            Mailbox b = nodes.mailbox(nodes.b());
            CallHold hold = nodes.network().calls("Put").from(nodes.a()).to(nodes.b())
                    .only(call -> call.request().text().contains("y")).holdAll();
            a.send("b", "y");
            nodes.network().mailbox().send("b", new Put("y0"));
            a.send("a", new Put("y1"));
            a.send("b", new Put("y2"));
            a.send("b", new Put("y3"));
            Thread.sleep(1000);
            assertThat(drain(a, Object.class)).containsExactly(new Put("y1"));
            assertThat(drain(b, Object.class)).containsExactly("y", new Put("y0"));

            nodes.network().heal();
            a.send("b", new Put("y4"));
            Thread.sleep(1000);
            assertThat(drain(b, Put.class)).map(Put::key).containsExactly("y2", "y3", "y4");
            assertThat(hold.await()).hasToString("Put from a to b");
        });
    }

    @Test
    void holdsTakeMessagesInTheirOrderAndReleaseThemInAny() {
        TwoNodes.run(nodes -> {
            Mailbox b = nodes.mailbox(nodes.b());
            CallHold first = nodes.network().calls().holdNext();
            CallHold second = nodes.network().calls().holdNext();
            nodes.network().mailbox().send("b", "one");
            nodes.network().mailbox().send("b", "two");
            second.release();
            assertThat(b.receive(String.class).message()).isEqualTo("two");
            first.release();
            assertThat(b.receive(String.class).message()).isEqualTo("one");
        });
    }

    @Test
    void aDroppedReplyBelongsToACallThatHasTakenEffect() {
        TwoNodes.run(nodes -> {
            Mailbox a = nodes.mailbox(nodes.a());
            Mailbox b = nodes.mailbox(nodes.b());
            CallHold reply = nodes.network().calls("Put").from(nodes.a()).holdNextReply();
            var asking = new FutureTask<>(() -> a.ask("b", new Put("x"), String.class, SECOND));
            Thread.ofVirtual().start(asking);
            b.answer(b.receive(Put.class), "stored");

            Call call = reply.await();
            reply.drop();
            assertThatThrownBy(asking::get).hasCauseInstanceOf(TimeoutException.class);
            assertThat(call.deadline()).contains(SECOND);
            assertThat(call.reply().text()).isEqualTo("stored");
            assertThat(call.status()).contains("OK");
            assertThat(nodes.network().calls().list()).containsExactly(call);
        });
    }

    @Test
    void aHoldWithoutAMessageListsTheCallsWithoutSecrets() {
        TwoNodes.run(nodes -> {
            Mailbox a = nodes.mailbox(nodes.a());
            var puts = nodes.network().calls("Put");
            a.send("b", new Put("early"));
            CallHold hold = puts.to(nodes.b()).only(_ -> false).holdNext();
            a.send("b", new Login("ann", "hunter2-x9"));
            a.send("b", new Put("x"));
            a.send("b", new Put("y"));
            assertThatThrownBy(() -> hold.await(SECOND)).isInstanceOf(AssertionError.class).hasMessage("""
                    the hold on [the next request of Put to b with the test's filter] got no message within 1 s. \
                    Expected it to select one of the calls since it was created:
                        Put from a to b, 2 times, last: CallHoldTest.Put[key="y"]
                        Login from a to b: CallHoldTest.Login[user="ann", password=***#1]
                    Earlier calls:
                        Put from a to b: CallHoldTest.Put[key="early"]""");
        });
    }

    @Test
    void aHoldThatNothingAwaitsFailsTheTestAtItsEnd() {
        var run = Simulator.seed(0).result(sim -> sim.network().calls("Typo").holdAll().close());
        assertThat(run.failure().orElseThrow()).isInstanceOf(AssertionError.class).hasMessageContaining(
                "the hold on [all requests of Typo] got no message in the whole test. No call has begun");
    }

    @Test
    void aFilterThatThrowsFailsTheTest() {
        var run = Simulator.seed(0).result(sim -> {
            sim.network().calls().only(call -> call.reply().text().isEmpty()).holdNext();
            sim.network().mailbox().send("test", "x");
        });
        assertThat(run.failure().orElseThrow()).hasMessageContainingAll("the call filter threw",
                "the call [String from test to test] has no reply");
    }

    @Test
    void mistakesAreNamed() {
        TwoNodes.run(nodes -> {
            assertThatThrownBy(() -> nodes.network().calls(" "))
                    .hasMessageStartingWith("method of a call [ ]: expected");
            CallHold hold = nodes.network().calls().holdNext();
            assertThatThrownBy(hold::release).hasMessageContaining("before release(); call await() first");
            assertThatThrownBy(hold::drop).hasMessageContaining("before drop(); call await() first");
            nodes.network().mailbox().send("a", "x");
            hold.release();
            assertThatThrownBy(hold::drop).isInstanceOf(IllegalStateException.class).hasMessageContaining("has ended");
        });
    }
}

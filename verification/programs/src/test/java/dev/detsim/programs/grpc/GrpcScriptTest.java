package dev.detsim.programs.grpc;

import static dev.detsim.programs.grpc.EchoCall.stream;
import static dev.detsim.programs.grpc.EchoCall.unary;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Call;
import dev.detsim.CallHold;
import dev.detsim.Calls;
import dev.detsim.Delays;
import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.core.plan.ErrorReply;
import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.CounterNames;
import io.grpc.CallOptions;
import io.grpc.ConnectivityState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Holds, drops and error replies on single calls of an unmodified gRPC. */
class GrpcScriptTest {
    private static final String UNARY = "test.Echo/Unary";
    private static final String STREAM = "test.Echo/Stream";

    private interface Script {
        void run(EchoNodes nodes, Calls unary) throws Exception;
    }

    /** The connection is older than the script, so the proxy has to take over its compressed headers. */
    private static void run(Script script) {
        for (long seed = 0; seed < 2; seed++) {
            Simulator.seed(seed).delays(Delays.NONE).run(sim -> {
                var nodes = EchoNodes.start(sim);
                unary(nodes.channel(), "first").rest();
                seenBy(nodes);
                script.run(nodes, sim.network().calls(UNARY));
                assertThat(unary(nodes.channel(), "last").rest()).containsExactly("last", "status OK");
            });
        }
    }

    private static List<String> seenBy(EchoNodes nodes) throws InterruptedException {
        Thread.sleep(1000);
        List<String> seen = List.copyOf(nodes.service().seen);
        nodes.service().seen.clear();
        return seen;
    }

    private static CallOptions deadline(long millis) {
        return CallOptions.DEFAULT.withDeadlineAfter(millis, TimeUnit.MILLISECONDS);
    }

    @Test
    void aHeldCallIsOvertakenOnItsChannel() {
        run((nodes, calls) -> {
            CallHold hold = calls.to(nodes.server()).only(call -> call.request().text().equals("slow")).holdNext();
            EchoCall slow = unary(nodes.channel(), "slow", deadline(60_000).withCompression("gzip"));
            Call call = hold.await();
            assertThat(unary(nodes.channel(), "fast").rest()).containsExactly("fast", "status OK");
            assertThat(seenBy(nodes)).containsExactly("fast", "completed");
            assertThat(call.status()).isEmpty();

            hold.release();
            assertThat(slow.rest()).containsExactly("slow", "status OK");
            assertThat(call.deadline().orElseThrow()).isBetween(Duration.ofSeconds(59), Duration.ofSeconds(60));
            assertThat(call.status()).contains("OK");
            assertThat(calls.list()).map(each -> each.reply().text()).containsExactly("slow", "fast");
        });
    }

    @Test
    void aHoldTakesOneMessageOfAStreamAndDelaysTheRest() {
        run((nodes, _) -> {
            CallHold hold = nodes.sim().network().calls(STREAM).only(call -> call.requests().size() == 2).holdNext();
            EchoCall call = stream(nodes.channel()).send("one", "two", "three").finish();
            assertThat(seenBy(nodes)).containsExactly("one");
            assertThat(call.seen).containsExactly("one");
            hold.release();
            assertThat(call.rest()).containsExactly("one", "two", "three", "status OK");
        });
    }

    @Test
    void aHeldReplyOrStatusBelongsToACallThatHasTakenEffect() {
        run((nodes, calls) -> {
            for (String request : List.of("value", "fail ABORTED")) {
                CallHold hold = calls.holdNextReply();
                EchoCall call = unary(nodes.channel(), request);
                assertThat(seenBy(nodes)).containsExactly(request, "completed");
                assertThat(unary(nodes.channel(), "other").rest()).containsExactly("other", "status OK");
                assertThat(call.seen).isEmpty();
                hold.release();
                assertThat(call.rest()).endsWith("status " + hold.await().status().orElseThrow());
                seenBy(nodes);
            }
        });
    }

    /** Together, the dropped messages exceed the connection's window, so the last call passes only if the proxy has returned their bytes. */
    @Test
    void droppedRequestsFailOnlyTheirCalls() {
        run((nodes, calls) -> {
            EchoCall bystander = stream(nodes.channel());
            for (int i = 0; i < 70; i++) {
                CallHold hold = calls.holdNext();
                EchoCall call = unary(nodes.channel(), "x".repeat(16_000));
                hold.await();
                hold.drop();
                assertThat(call.rest()).containsExactly("status UNAVAILABLE");
            }
            assertThat(seenBy(nodes)).containsOnly("cancelled");
            assertThat(bystander.send("alive").finish().rest()).containsExactly("alive", "status OK");
        });
    }

    @Test
    void aDroppedReplyIsRetriedByThePolicyAndTakesEffectTwice() {
        run((nodes, calls) -> {
            var policy = Map.of("maxAttempts", 2.0, "initialBackoff", "0.1s", "maxBackoff", "1s", "backoffMultiplier",
                    2.0, "retryableStatusCodes", List.of("UNAVAILABLE"));
            var channel = EchoCall.channel("server", EchoNodes.PORT).enableRetry().defaultServiceConfig(Map.of(
                    "methodConfig",
                    List.of(Map.of("name", List.of(Map.of("service", "test.Echo")), "retryPolicy", policy))))
                    .build();
            CallHold hold = calls.holdNextReply();
            EchoCall call = unary(channel, "pay");
            hold.await();
            hold.drop();
            assertThat(call.rest()).containsExactly("pay", "status OK");
            assertThat(seenBy(nodes)).filteredOn("pay"::equals).hasSize(2);
        });
    }

    @Test
    void theDeadlineOfAHeldCallKeepsRunningOnBothSides() {
        run((nodes, calls) -> {
            CallHold hold = calls.holdNext();
            assertThat(unary(nodes.channel(), "late", deadline(500)).rest())
                    .containsExactly("status DEADLINE_EXCEEDED");
            assertThat(seenBy(nodes)).containsExactly("cancelled");
            hold.release();
            assertThat(seenBy(nodes)).isEmpty();
        });
    }

    @Test
    void aHeldReplyOutlastsItsServer() {
        run((nodes, calls) -> {
            CallHold hold = calls.holdNextReply();
            EchoCall call = unary(nodes.channel(), "value");
            seenBy(nodes);
            nodes.server().restart();
            seenBy(nodes);
            hold.release();
            assertThat(call.rest()).containsExactly("value", "status OK");
            seenBy(nodes);
        });
    }

    @Test
    void theEndOfAKilledServersConnectionFollowsItsDroppedReply() {
        run((nodes, calls) -> {
            CallHold hold = calls.holdNextReply();
            EchoCall call = unary(nodes.channel(), "value");
            seenBy(nodes);
            nodes.server().restart();
            hold.drop();
            assertThat(call.rest()).containsExactly("status UNAVAILABLE");
            seenBy(nodes);
            assertThat(nodes.channel().getState(false)).isEqualTo(ConnectivityState.IDLE);
        });
    }

    @Test
    void aHoldOnAnotherMethodListsTheCalls() {
        run((nodes, _) -> {
            CallHold hold = nodes.sim().network().calls("Echo/Unary").holdNext();
            unary(nodes.channel(), "\n\3key\20\7").rest();
            assertThatThrownBy(hold::await).hasMessageEndingWith(
                    "test.Echo/Unary from test to server: {1: \"key\", 2: 7} -> {1: \"key\", 2: 7}, status OK");
        });
    }

    @Test
    void errorRepliesFailSingleCallsBeforeOrAfterTheirEffect() {
        Set<String> outcomes = new TreeSet<>();
        Simulator.seed(0).delays(Delays.NONE).run(sim -> {
            var nodes = EchoNodes.start(sim);
            EchoCall bystander = stream(nodes.channel()).send("open");
            bystander.seen.take();
            sim.faults(Faults.swarm().only(FaultKind.ERROR_REPLY), List.of(nodes.server()));
            for (int i = 0; i < 60; i++) {
                String status = unary(nodes.channel(), "pay").rest().getLast();
                outcomes.add(status + (seenBy(nodes).contains("pay") ? " after" : " without") + " its effect");
            }
            assertThat(bystander.finish().rest()).containsExactly("status OK");
        });
        assertThat(outcomes).containsExactly("status OK after its effect",
                "status RESOURCE_EXHAUSTED without its effect",
                "status UNAVAILABLE after its effect", "status UNAVAILABLE without its effect");
    }

    /** The test enables no error replies, so the proxy passes the request on unedited. */
    @Test
    void aPlanLosesAReplyInAnyTest() {
        var error = new FaultEvent(FaultKind.ERROR_REPLY, TimeUnit.SECONDS.toNanos(30), TimeUnit.SECONDS.toNanos(30),
                List.of("server"), ErrorReply.GATEWAY_TIMEOUT.number());
        assertThat(Worlds.run(RunOptions.of(RunPlan.of(0).struck(List.of(error))), sim -> {
            var nodes = EchoNodes.start(sim);
            sim.faults(Faults.swarm(), List.of(nodes.server()));
            Thread.sleep(40_000);
            assertThat(unary(nodes.channel(), "pay").rest()).containsExactly("status UNAVAILABLE");
            assertThat(seenBy(nodes)).contains("pay");
            Thread.sleep(40_000);
            assertThat(unary(nodes.channel(), "pay").rest()).containsExactly("pay", "status OK");
        }).failure()).isEmpty();
    }

    @Test
    void deadlinesAreTimeoutsOfTheProgram() {
        RunResult run = Simulator.seed(0).run(sim -> {
            var nodes = EchoNodes.start(sim);
            sim.faults(Faults.swarm().only(FaultKind.CLOCK_JUMP), List.of(nodes.server()));
            for (int i = 0; i < 40; i++) {
                unary(nodes.channel(), "x", deadline(i % 2 == 0 ? 500 : 2000)).rest();
                unary(nodes.channel(), "hang", deadline(500));
                Thread.sleep(10 + i);
            }
        });
        // gRPC's own threads end after 1 s and 60 s without work.
        assertThat(run.counters().keySet()).filteredOn(name -> name.startsWith(CounterNames.TIMEOUT))
                .map(name -> name.substring(CounterNames.TIMEOUT.length())).contains("500", "2000")
                .isSubsetOf("500", "2000", "1000", "60000");
    }

    @Test
    void eventsShowCallsAndRecordingThemChangesNoRun() {
        SimBody body = sim -> {
            var nodes = EchoNodes.start(sim);
            CallHold hold = sim.network().calls(UNARY).holdNextReply();
            EchoCall call = unary(nodes.channel(), "password=hunter2");
            hold.await();
            hold.drop();
            call.rest();
            unary(nodes.channel(), "\n\3key", deadline(30_000)).rest();
        };
        RunResult recorded = Worlds.run(RunOptions.of(1).recorded(), body);
        assertThat(recorded.hash()).isEqualTo(Worlds.run(RunOptions.of(1), body).hash());
        assertThat(recorded.events()).map(event -> event.payload().text()).containsSubsequence(
                "receives test.Echo/Unary #3 \"password=***\" from test",
                "hold on the reply of test.Echo/Unary from test to server begins",
                "the test drops the reply of test.Echo/Unary from test to server",
                "receives status UNAVAILABLE of test.Echo/Unary #3 \"dropped by the test\" from server",
                "sends test.Echo/Unary #5 {1: \"key\"} (deadline 30 s) to server",
                "receives reply of test.Echo/Unary #5 {1: \"key\"} from server",
                "receives status OK of test.Echo/Unary #5 from server").noneMatch(text -> text.contains("hunter2"));
    }
}

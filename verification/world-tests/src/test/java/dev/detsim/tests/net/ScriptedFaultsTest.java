package dev.detsim.tests.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Fault;
import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.ScriptedCounters;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

/** What a run tells the sweep about the faults that its test asks for. */
class ScriptedFaultsTest {
    private static final int PORT = 7000;
    private static final Duration SECOND = Duration.ofSeconds(1);

    /** Returns the verb of each call, followed by {@code met}, {@code unmet}, or the reason why it was futile. */
    private static List<String> outcomes(TwoNodes.Body body) {
        Map<String, Long> counters = TwoNodes.run(body).counters();
        return suffixes(counters, ScriptedCounters.CALLS).stream().map(call -> {
            assertThat(call).matches("\\w+ at ScriptedFaultsTest.java:\\d+");
            return call.replaceFirst(" .*", ": ") + (counters.containsKey(ScriptedCounters.MET + call) ? "met"
                    : suffixes(counters, ScriptedCounters.futile(call)).stream().findFirst().orElse("unmet"));
        }).toList();
    }

    private static List<String> suffixes(Map<String, Long> counters, String prefix) {
        return counters.entrySet().stream().filter(each -> each.getKey().startsWith(prefix) && each.getValue() > 0)
                .map(each -> each.getKey().substring(prefix.length())).toList();
    }

    private static void send(TwoNodes nodes, Node from, Node to) throws Exception {
        nodes.mailbox(from).send(to.name(), "ping");
        Thread.sleep(200);
    }

    @Test
    void aFaultMeetsTheSelectedPacketsWhateverItsRate() {
        assertThat(outcomes(nodes -> {
            var _ = nodes.network().only(packet -> packet.message() instanceof String).loss(0);
            var _ = nodes.network().only(packet -> packet.to().equals("typo")).cut();
            var _ = nodes.network().port(PORT).hold();
            send(nodes, nodes.a(), nodes.b());
        })).containsExactly("cut: unmet", "hold: unmet", "loss: met");
    }

    @Test
    void aHoldThatComesTooLateOrInTheWrongDirectionMeetsNothing() {
        assertThat(outcomes(nodes -> {
            try (Fault _ = nodes.network().from(nodes.b()).hold()) {
                send(nodes, nodes.a(), nodes.b());
            }
            try (Fault _ = nodes.network().from(nodes.a()).hold()) {
                Thread.sleep(1000);
            }
            send(nodes, nodes.a(), nodes.b());
        })).containsExactly("hold: unmet", "hold: unmet");
    }

    @Test
    void aHoldMeetsAPacketInFlight() {
        assertThat(outcomes(nodes -> {
            nodes.mailbox(nodes.a()).send("b", "ping");
            var _ = nodes.network().hold();
            Thread.sleep(200);
        })).containsExactly("hold: met");
    }

    @Test
    void oneFaultOfAPairMayLeaveNothingForTheOther() {
        assertThat(outcomes(nodes -> {
            var _ = nodes.network().to(nodes.b()).hold();
            var _ = nodes.network().from(nodes.b()).hold();
            send(nodes, nodes.a(), nodes.b());
        })).containsExactly("hold: met", "hold: met");
    }

    @Test
    void anOutageMayShowThatAProgramDoesWithoutALink() {
        assertThat(outcomes(nodes -> {
            nodes.network().partition(List.of(nodes.a()), List.of(nodes.b())).close();
            TwoNodes.connect(nodes.a(), nodes.b(), PORT).client().close();
            Thread.sleep(1000);
            nodes.network().port(PORT).cut().close();
            nodes.network().port(PORT + 1).loss(1).close();
        })).containsExactly("cut: met", "loss: unmet", "partition: met");
    }

    /** The cut is what would fail this test if the client connected early, so it counts although the link is first used after it. */
    @Test
    void anOutageMayShowThatAClientConnectsOnlyOnItsFirstUse() {
        assertThat(outcomes(nodes -> {
            Callable<?> connectsOnUse;
            try (Fault _ = nodes.network().to(nodes.b()).cut()) {
                connectsOnUse = () -> TwoNodes.connect(nodes.a(), nodes.b(), PORT);
            }
            connectsOnUse.call();
        })).containsExactly("cut: met");
    }

    @Test
    void anOutageOfALinkThatIsNeverUsedMeetsNothing() {
        assertThat(outcomes(nodes -> {
            nodes.network().partition(List.of(nodes.a()), List.of(nodes.b())).close();
            Thread.sleep(1000);
        })).containsExactly("partition: unmet");
    }

    @Test
    void theCallsOfOneLineCountTogether() {
        assertThat(outcomes(nodes -> {
            for (Node to : List.of(nodes.a(), nodes.b())) {
                var _ = nodes.network().from(nodes.a()).to(to).slow(SECOND, SECOND);
            }
            send(nodes, nodes.a(), nodes.b());
        })).containsExactly("slow: met");
    }

    @Test
    void filtersThatSelectNoLinkAreFutile() {
        assertThat(outcomes(nodes -> {
            var _ = nodes.network().from(nodes.a()).to(nodes.a()).hold();
            var _ = nodes.network().from(nodes.a()).from(nodes.b()).cut();
            var _ = nodes.network().partition(List.of(nodes.a()), List.of());
            var _ = nodes.network().to(nodes.a()).to(nodes.b()).reset();
        })).hasSize(4).allMatch(outcome -> outcome.endsWith(": it selects no link between two different nodes"));
    }

    @Test
    void faultsOnTrafficWithinANodeAreFutile() {
        assertThat(outcomes(nodes -> {
            var _ = nodes.network().port(PORT).cut();
            var _ = nodes.network().only(packet -> packet.length() > 0).hold();
            var _ = TwoNodes.connect(nodes.a(), nodes.a(), PORT);
            var _ = nodes.network().port(PORT).reset();
            var _ = nodes.network().silence();
        })).hasSize(4).allMatch(outcome -> outcome.contains(": it selects only traffic within one node"));
    }

    @Test
    void trafficBetweenNodesGivesAFilterAChance() {
        assertThat(outcomes(nodes -> {
            var _ = nodes.network().only(packet -> packet.message() instanceof Integer).hold();
            send(nodes, nodes.a(), nodes.a());
            send(nodes, nodes.a(), nodes.b());
            send(nodes, nodes.a(), nodes.a());
        })).containsExactly("hold: unmet");
    }

    @Test
    void verbsThatDoNotSuitTheTransportAreFutile() {
        assertThat(outcomes(nodes -> {
            var _ = nodes.network().bandwidth(1, SECOND);
            send(nodes, nodes.a(), nodes.b());
            var _ = nodes.network().only(packet -> packet.message() instanceof String).reset();
        })).containsExactly("bandwidth: it selects only the messages of mailboxes, which have no size",
                "reset: it affects only TCP connections, and the program uses only datagrams or mailboxes");
        assertThat(outcomes(nodes -> {
            var _ = nodes.network().duplication(1);
            var _ = TwoNodes.connect(nodes.a(), nodes.b(), PORT);
            var _ = nodes.network().port(PORT + 1).reset();
            var _ = nodes.network().silence();
        })).containsExactly("duplication: it selects only TCP packets, whose duplicates never reach a program",
                "reset: unmet", "silence: met");
    }

    @Test
    void faultsOfTheNameServiceNeedALookupThatReachesAServer() {
        for (String name : List.of("localhost", "b")) {
            assertThat(outcomes(nodes -> {
                nodes.network().names().failure(SECOND).close();
                var _ = nodes.network().names().slow(SECOND, SECOND);
                var _ = InetAddress.getAllByName(name);
            })).isEqualTo(
                    name.equals("b") ? List.of("failure: met", "slow: met") : List.of("failure: unmet", "slow: unmet"));
        }
    }

    @Test
    void randomFaultsAreNotScripted() {
        var run = Worlds.run(RunOptions.of(1), sim -> {
            List<Node> nodes = sim.nodes("n", 3);
            nodes.forEach(node -> node.main(() -> Thread.sleep(60_000)).start());
            sim.faults(Faults.swarm().only(FaultKind.PARTITION), nodes);
            Thread.sleep(10_000);
        });

        assertThat(run.counters()).containsKey("drawn.partition");
        assertThat(suffixes(run.counters(), ScriptedCounters.CALLS)).isEmpty();
    }

    @Test
    void aFaultOfTheTestIsStillJudgedAfterRandomOnes() {
        var run = Worlds.run(RunOptions.of(1), sim -> {
            List<Node> nodes = sim.nodes("n", 3);
            nodes.forEach(node -> node.main(() -> Thread.sleep(60_000)).start());
            sim.faults(Faults.swarm().only(FaultKind.PARTITION), nodes);
            Thread.sleep(10_000);
            sim.network().hold().close();
        });

        assertThat(run.counters()).containsKey("drawn.partition");
        assertThat(suffixes(run.counters(), ScriptedCounters.CALLS)).singleElement().asString().startsWith("hold at ");
    }

    @Test
    void aFilterThatThrowsAboutAPacketInFlightFailsTheRun() {
        assertThatThrownBy(() -> TwoNodes.run(nodes -> {
            nodes.mailbox(nodes.a()).send("b", "ping");
            var _ = nodes.network().only(packet -> Integer.parseInt(String.valueOf(packet.message())) > 0).hold();
            Thread.sleep(200);
        })).hasMessageContaining("the packet filter threw: java.lang.NumberFormatException");
    }

    @Test
    void aNameThatNoServerAnswersCannotBeSet() {
        TwoNodes.run(nodes -> assertThatThrownBy(() -> nodes.network().names().set("localhost", "b"))
                .hasMessageStartingWith("host name [localhost]: expected a name that a name server answers"));
    }
}

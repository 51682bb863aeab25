package dev.detsim.tests.symptom;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.CustomFault;
import dev.detsim.DiskError;
import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A fault excuses an exit only if it has touched the node, its majority or another kind of node. */
class UnexplainedExitsTest {
    private static final String EXITS = "no fault explains that node [n3] exits with status 1\n";

    /** The faults of a run. */
    @FunctionalInterface
    private interface Script {
        void run(Sim sim, List<Node> members) throws Exception;
    }

    /** Three members send heartbeats to each other, and the third exits after two seconds. */
    private static List<String> notices(Script script) {
        return Runs.bugs(Runs.of(sim -> {
            List<Node> members = sim.nodes("n", 3);
            for (Node member : members) {
                member.main(() -> {
                    try (var socket = new DatagramSocket(9)) {
                        while (!member.name().equals("n3") || sim.now().compareTo(Duration.ofSeconds(2)) < 0) {
                            for (Node peer : members) {
                                socket.send(new DatagramPacket(new byte[1], 1, peer.address(), 9));
                            }
                            Thread.sleep(50);
                        }
                    }
                    System.exit(1);
                }).start();
            }
            Thread.sleep(500);
            script.run(sim, members);
            Thread.sleep(2000);
        }));
    }

    private static Script isolate(int index) {
        return (sim, members) -> sim.network().partition(List.of(members.get(index)),
                List.of(members.get((index + 1) % 3), members.get((index + 2) % 3)));
    }

    private static Script pauseThird(long millis) {
        return (_, members) -> {
            members.get(2).pause();
            Thread.sleep(millis);
            members.get(2).resume();
        };
    }

    @Test
    void aFaultOnAMinorityDoesNotExplainTheExitOfAnotherMember() {
        assertThat(notices((_, members) -> members.getFirst().kill())).containsExactly(EXITS + """
                faults on its path: [kill of n1]
                they have touched only [n1], and have left it a majority of [n1, n2, n3]""");
        for (Script script : List.<Script>of(isolate(0), (_, members) -> members.getFirst().powerOff(),
                (_, members) -> members.getFirst().fail(DiskError.WRITE, 1))) {
            assertThat(notices(script)).singleElement().asString().startsWith(EXITS).contains("touched only [n1]");
        }
    }

    @Test
    void aShortPauseDoesNotExplainAnExit() {
        assertThat(notices(pauseThird(20))).singleElement().asString()
                .startsWith(EXITS + "faults on its path: [pause of n3]\nthey have only caused delays of up to 20");
    }

    @Test
    void aFaultOnTheNodeExplainsItsExit() {
        assertThat(notices(isolate(2))).isEmpty();
        assertThat(notices(pauseThird(1000))).isEmpty();
        assertThat(notices((_, members) -> members.get(2).fail(DiskError.WRITE, 1))).isEmpty();
    }

    @Test
    void soDoFaultsOnItsMajority() {
        assertThat(notices((sim, members) -> {
            members.get(1).restart();
            isolate(0).run(sim, members);
        })).isEmpty();
    }

    @Test
    void soDoesAFaultOnANodeThatIsNoReplica() {
        assertThat(notices((sim, _) -> sim.node("database").main(() -> Thread.sleep(Long.MAX_VALUE)).start().kill()))
                .isEmpty();
    }

    @Test
    void soDoesAFaultThatCanTouchAnyNode() {
        assertThat(notices((sim, _) -> sim.network().names().failure(Duration.ZERO))).isEmpty();
    }

    @Test
    void aCustomFaultCanTouchMoreThanItsTarget() {
        assertThat(notices((sim, members) -> sim.faults(
                Faults.swarm().only(FaultKind.CUSTOM).pace(Duration.ofMillis(10), Duration.ofMillis(10)),
                List.of(members.getFirst()), CustomFault.of("transfer", _ -> {})))).isEmpty();
    }
}

package dev.detsim.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.detsim.Fault;
import dev.detsim.Mailbox;
import dev.detsim.net.jdk.FakeNode;
import dev.detsim.net.jdk.FakeWorld;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SimulatedNetworkTest {
    private FakeWorld world;
    private SimulatedNetwork network;

    @BeforeEach
    void make() throws UnknownHostException {
        world = new FakeWorld(3);
        network = new SimulatedNetwork(world);
    }

    @Test
    void namesOfNodesAndLocalhostResolve() throws UnknownHostException {
        assertThat(network.lookup("n1")).containsExactly(InetAddress.ofLiteral("10.0.0.2"));
        assertThat(network.lookup("localhost")).containsExactly(InetAddress.ofLiteral("127.0.0.1"));
        assertThat(network.lookup("10.9.8.7")).containsExactly(InetAddress.ofLiteral("10.9.8.7"));
        assertThat(network.localHost().getHostName()).isEqualTo("n0");
    }

    @Test
    void unknownNameIsTheResolversError() {
        assertThatExceptionOfType(UnknownHostException.class).isThrownBy(() -> network.lookup("nowhere"))
                .withMessage("nowhere: Name or service not known");
    }

    @Test
    void addressesHaveNames() {
        assertThat(network.hostName(InetAddress.ofLiteral("10.0.0.3"))).isEqualTo("n2");
        assertThat(network.hostName(InetAddress.ofLiteral("127.0.0.1"))).isEqualTo("localhost");
        assertThat(network.hostName(InetAddress.ofLiteral("10.9.8.7"))).isEqualTo("10.9.8.7");
    }

    @Test
    void mistakesOfTheTestAreExplained() {
        assertThatIllegalArgumentException().isThrownBy(() -> network.loss(1.5))
                .withMessage("loss rate [1.5]: expected a probability from 0 to 1");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> network.partition(nodes("n0", "n1"), nodes("n1")))
                .withMessage("partition of [n0, n1] from [n1]: expected groups with no node in common");
        assertThatIllegalArgumentException().isThrownBy(() -> network.partition(nodes("n0"), nodes("n9")))
                .withMessage("node [n9] belongs to another world");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> network.latency(Duration.ofNanos(2), Duration.ofNanos(1)))
                .withMessage("latency from [2 ns] to [1 ns]: expected 0 <= minimum <= maximum");
    }

    @Test
    void closingAFaultTwiceDoesNothing() throws InterruptedException {
        Mailbox sender = network.mailbox();
        world.on(1);
        Mailbox receiver = network.mailbox();
        Fault fault = network.partition(nodes("n0"), nodes("n1"));
        Fault equalFault = network.partition(nodes("n0"), nodes("n1"));
        long whileOpen = world.hash;
        fault.close();
        long afterFirstClose = world.hash;

        fault.close();

        assertThat(world.hash).as("trace hash").isEqualTo(afterFirstClose).isNotEqualTo(whileOpen);
        sender.send("n1", "dropped by the other partition");
        equalFault.close();
        world.pass(1000);
        sender.send("n1", "delivered");
        assertThat(receiver.receive(String.class).message()).isEqualTo("delivered");
    }

    private static List<FakeNode> nodes(String... names) {
        return List.of(names).stream().map(FakeNode::new).toList();
    }
}

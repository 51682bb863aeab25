package dev.detsim.tests.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Sim;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A large datagram is lost with any of its IP fragments. */
@SuppressWarnings("AddressSelection") // a node has one address
class FragmentsTest {
    /** With a loss of 5%, a datagram of 41 fragments arrives with a probability of 12%. */
    @ParameterizedTest
    @CsvSource({"1000, 170, 200", "60000, 5, 50"})
    void ofTwoHundredDatagrams(int bytes, int least, int most) {
        var received = new AtomicInteger();

        var run = Worlds.run(RunOptions.of(PlanText.parse("format 5\ndelays none")),
                sim -> send(sim, bytes, received));

        assertThat(run.failure()).isEmpty();
        assertThat(received).hasValueBetween(least, most);
    }

    private static void send(Sim sim, int bytes, AtomicInteger received) throws Exception {
        sim.node("server").main(() -> {
            try (var socket = new DatagramSocket(7000)) {
                while (true) {
                    socket.receive(new DatagramPacket(new byte[bytes], bytes));
                    received.incrementAndGet();
                }
            }
        }).start();
        Thread.sleep(100);
        try (var _ = sim.network().loss(0.05); var socket = new DatagramSocket()) {
            for (int i = 0; i < 200; i++) {
                socket.send(new DatagramPacket(new byte[bytes], bytes, new InetSocketAddress("server", 7000)));
                Thread.sleep(20);
            }
        }
    }
}

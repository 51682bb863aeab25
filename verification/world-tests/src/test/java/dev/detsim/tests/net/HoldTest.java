package dev.detsim.tests.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Fault;
import dev.detsim.Mailbox;
import dev.detsim.Traffic;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.Test;

/** The order of held packets, filters with a state, and the packets that TCP sends by itself. */
class HoldTest {
    private static final int PORT = 7000;

    private static Traffic of(TwoNodes nodes, Class<?> type) {
        return nodes.network().only(packet -> type.isInstance(packet.message()));
    }

    /** Sends messages from a to b, and returns the mailbox of b. */
    private static Mailbox send(TwoNodes nodes, Object... messages) throws Exception {
        Mailbox receiver = nodes.mailbox(nodes.b());
        for (Object message : messages) {
            nodes.mailbox(nodes.a()).send("b", message);
            Thread.sleep(1);
        }
        Thread.sleep(200);
        return receiver;
    }

    private static List<Object> arrived(Mailbox mailbox) throws InterruptedException {
        Thread.sleep(1);
        return TwoNodes.drain(mailbox, Object.class);
    }

    @Test
    void separateHoldsReleaseInTheOrderOfClosing() {
        TwoNodes.run(nodes -> {
            Fault numbers = of(nodes, Integer.class).hold();
            Fault words = of(nodes, String.class).hold();
            Mailbox mailbox = send(nodes, 1, "x", 2, "y");
            words.close();
            numbers.close();

            assertThat(arrived(mailbox)).containsExactly("x", "y", 1, 2);
        });
    }

    @Test
    void aPacketThatTwoHoldsSelectWaitsForBothAndKeepsItsPlace() {
        TwoNodes.run(nodes -> {
            Fault words = of(nodes, String.class).hold();
            Fault all = nodes.network().hold();
            Mailbox mailbox = send(nodes, 1, "x", 2);
            words.close();
            assertThat(arrived(mailbox)).isEmpty();
            all.close();

            assertThat(arrived(mailbox)).containsExactly(1, "x", 2);
        });
    }

    @Test
    void healingReleasesAllHoldsInTheOriginalOrder() {
        TwoNodes.run(nodes -> {
            var _ = of(nodes, String.class).hold();
            var _ = of(nodes, Integer.class).hold();
            Mailbox mailbox = send(nodes, 1, "x", 2L, 3, "y");
            nodes.network().heal();
            Thread.sleep(1);

            assertThat(TwoNodes.drain(mailbox, Number.class)).containsExactly(2L, 1, 3);
            assertThat(arrived(mailbox)).containsExactly("x", "y");
        });
    }

    @Test
    void aFilterMayCountMessages() {
        for (Function<Traffic, Fault> verb : List.<Function<Traffic, Fault>>of(Traffic::hold, Traffic::cut,
                traffic -> traffic.loss(1))) {
            TwoNodes.run(nodes -> {
                var asked = new AtomicInteger();
                var _ = verb.apply(nodes.network().only(_ -> asked.incrementAndGet() == 2));

                assertThat(arrived(send(nodes, 1, 2, 3))).containsExactly(1, 3);
                assertThat(asked).hasValue(3);
            });
        }
    }

    @Test
    void aFilterSeesEachTcpPacketOnce() {
        TwoNodes.run(nodes -> {
            var connection = TwoNodes.connect(nodes.a(), nodes.b(), PORT);
            Thread.sleep(1000);
            long before = packets(nodes);
            var asked = new AtomicInteger();
            var _ = nodes.network().only(_ -> asked.incrementAndGet() < 0).hold();
            connection.client().getOutputStream().write(new byte[50_000]);
            assertThat(connection.server().getInputStream().readNBytes(50_000)).hasSize(50_000);

            assertThat((long) asked.get()).isEqualTo(packets(nodes) - before);
        });
    }

    private static long packets(TwoNodes nodes) {
        return nodes.network().sent(nodes.a(), nodes.b()).packets()
                + nodes.network().sent(nodes.b(), nodes.a()).packets();
    }

    /** The three segments are due at the same time. */
    @Test
    void onlyTheSegmentsBeforeASelectedOneArrive() {
        for (Function<Traffic, Fault> verb : List.<Function<Traffic, Fault>>of(Traffic::hold, Traffic::cut)) {
            TwoNodes.run(nodes -> {
                var connection = TwoNodes.connect(nodes.a(), nodes.b(), PORT);
                connection.client().setTcpNoDelay(true);
                Fault all = nodes.network().hold();
                for (byte[] bytes : List.of(new byte[] {1}, new byte[] {2, 3, 4}, new byte[] {5})) {
                    connection.client().getOutputStream().write(bytes);
                }
                Thread.sleep(200);
                var input = connection.server().getInputStream();
                try (Fault _ = verb.apply(nodes.network().only(packet -> packet.length() == 3))) {
                    all.close();
                    Thread.sleep(5000);
                    assertThat(input.available()).isOne();
                }
                assertThat(input.readNBytes(5)).containsExactly(1, 2, 3, 4, 5);
            });
        }
    }

    @Test
    void aRetransmissionIsHeld() {
        TwoNodes.run(nodes -> {
            var connection = TwoNodes.connect(nodes.a(), nodes.b(), PORT);
            try (Fault _ = nodes.network().loss(1)) {
                connection.client().getOutputStream().write(7);
            }
            var lengths = new ArrayList<Integer>();
            try (Fault _ = nodes.network().only(packet -> lengths.add(packet.length()) && packet.length() > 0).hold()) {
                Thread.sleep(5000);
                assertThat(connection.server().getInputStream().available()).isZero();
                assertThat(lengths).containsExactly(1);
            }
            assertThat(connection.server().getInputStream().read()).isEqualTo(7);
        });
    }

    /** Nagle's algorithm would keep the second byte if the acknowledgement of the first were held. */
    @Test
    void anAcknowledgementThatHasArrivedIsNotHeld() {
        TwoNodes.run(nodes -> {
            var connection = TwoNodes.connect(nodes.a(), nodes.b(), PORT);
            connection.client().getOutputStream().write(1);
            Thread.sleep(1000);
            var _ = nodes.network().from(nodes.b()).hold();
            connection.client().getOutputStream().write(2);
            Thread.sleep(1000);

            assertThat(connection.server().getInputStream().available()).isEqualTo(2);
        });
    }

    @Test
    void keepAliveProbesAndTheirAnswersAreHeld() {
        for (boolean holdsProbes : List.of(true, false)) {
            TwoNodes.run(nodes -> {
                Socket client = TwoNodes.connect(nodes.a(), nodes.b(), PORT).client();
                client.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, 1);
                client.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, 1);
                client.setKeepAlive(true);
                client.setSoTimeout(60_000);
                var _ = nodes.network().from(holdsProbes ? nodes.a() : nodes.b()).hold();

                assertThatThrownBy(client.getInputStream()::read).hasMessage("Connection timed out");
            });
        }
    }

    @Test
    void aResetReachesAServerThatWaitsForTheEndOfTheHandshake() {
        TwoNodes.run(nodes -> {
            try (ServerSocket _ = nodes.b().call(() -> new ServerSocket(PORT));
                    Socket client = nodes.a().call(() -> TwoNodes.dial(nodes.b(), PORT))) {
                assertThat(nodes.network().to(nodes.b()).reset()).isOne();
                client.getOutputStream().write(1);

                assertThatThrownBy(client.getInputStream()::read).hasMessage("Connection reset");
            }
        });
    }
}

package dev.detsim.tests.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.detsim.Delays;
import dev.detsim.Node;
import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Datagrams from one node to another. */
class DatagramNodesTest {
    private static final int PORT = 7000;
    private static final int SENT = 10_000;

    @Test
    void datagramsOvertakeEachOtherAndNoneIsLostOrDoubledWithoutAFault() {
        List<Integer> received = received(0);
        assertThat(received).hasSize(SENT).doesNotHaveDuplicates().isNotEqualTo(received.stream().sorted().toList());
    }

    /** Three standard deviations of 10,000 draws are 90. */
    @Test
    void lossAndDuplicationStrikeAsManyAsTheySay() {
        List<Integer> received = received(0.1);
        int different = new HashSet<>(received).size();
        assertThat(SENT - different).isCloseTo(SENT / 10, within(90));
        assertThat(received.size() - different).isCloseTo(different / 10, within(90));
    }

    /** On a real machine, too, a thread gets no more than so many out in a tenth of a second. */
    @Test
    void whoSendsWithoutEndDoesNotStopTheClock() {
        RunResult run = Worlds.run(RunOptions.of(1).heldUp(Delays.NONE), sim -> {
            Thread sender = new Thread(DatagramNodesTest::sendWithoutEnd);
            sender.setDaemon(true);
            sender.start();
            Thread.sleep(100);
        });
        assertThat(run.failure()).isEmpty();
        assertThat(run.counters().get("segments")).isBetween(10_000L, 20_000L);
    }

    private static void sendWithoutEnd() {
        try (DatagramSocket socket = new DatagramSocket()) {
            DatagramPacket packet = new DatagramPacket(new byte[1], 1, InetAddress.getLoopbackAddress(), PORT);
            while (true) {
                socket.send(packet);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Integer> received(double loss) {
        List<Integer> first = new ArrayList<>();
        long hash = run(loss, first).hash();
        List<Integer> second = new ArrayList<>();
        assertThat(run(loss, second).hash()).isEqualTo(hash);
        assertThat(second).isEqualTo(first);
        return first;
    }

    private static RunResult run(double loss, List<Integer> received) {
        RunResult run = Worlds.run(RunOptions.of(3), sim -> {
            Node sender = sim.node("sender").main(() -> send(InetAddress.getByName("receiver")));
            sim.network().loss(loss);
            sim.network().duplication(loss);
            sim.node("receiver").main(() -> receive(received)).start();
            sender.start();
            Thread.sleep(60_000);
        });
        run.failure().ifPresent(e -> {
            throw new AssertionError(e);
        });
        return run;
    }

    private static void send(InetAddress receiver) throws Exception {
        Thread.sleep(10);
        try (DatagramSocket socket = new DatagramSocket()) {
            for (int i = 0; i < SENT; i++) {
                byte[] number = ByteBuffer.allocate(4).putInt(i).array();
                socket.send(new DatagramPacket(number, 4, receiver, PORT));
                Thread.sleep(1);
            }
        }
    }

    private static void receive(List<Integer> received) throws Exception {
        try (DatagramSocket socket = new DatagramSocket(PORT)) {
            socket.setSoTimeout(1000);
            for (;;) {
                DatagramPacket packet = new DatagramPacket(new byte[4], 4);
                socket.receive(packet);
                received.add(ByteBuffer.wrap(packet.getData()).getInt());
            }
        } catch (SocketTimeoutException e) {
            // nothing more comes
        }
    }
}

package dev.detsim.tests.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.core.plan.CallFault;
import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.run.Worlds;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A fault can stop a thread inside a write, when detsim has copied the bytes of its direct buffer already. */
class DirectWriteTest {
    private static final int WRITES = 20;

    private static SocketChannel connect(int port) throws IOException {
        return SocketChannel.open(new InetSocketAddress(InetAddress.getAllByName("test")[0], port));
    }

    private static void write(int port, byte value) throws IOException {
        try (var channel = connect(port)) {
            for (int i = 0; i < WRITES; i++) {
                channel.write(ByteBuffer.allocateDirect(1).put(0, value));
            }
        }
    }

    private static void twoWriters(Sim sim) throws Exception {
        try (var first = new ServerSocket(1); var second = new ServerSocket(2)) {
            Node a = sim.node("a").main(() -> write(1, (byte) 1));
            sim.faults(Faults.swarm().only(FaultKind.PAUSE), List.of(a));
            a.start();
            sim.node("b").main(() -> {
                try (var channel = connect(2)) {
                    while (true) {
                        channel.write(ByteBuffer.allocateDirect(1));
                        Thread.sleep(10);
                    }
                }
            }).start();
            try (Socket fromA = first.accept(); Socket _ = second.accept()) {
                assertThat(fromA.getInputStream().readAllBytes()).hasSize(WRITES).containsOnly(1);
            }
        }
    }

    @Test
    void theWritesOfOtherThreadsDoNotReplaceThoseBytes() {
        for (int operation = 1; operation < 12; operation++) {
            var stall = FaultEvent.beforeOperation(CallFault.STALL, "a", operation, 100_000_000);
            assertThat(Worlds.run(RunOptions.of(RunPlan.of(0).struck(List.of(stall))), DirectWriteTest::twoWriters)
                    .failure())
                    .as("a stall before operation %d", operation).isEmpty();
        }
    }
}

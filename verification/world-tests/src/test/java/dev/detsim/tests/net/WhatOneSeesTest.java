package dev.detsim.tests.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.DeadlockError;
import dev.detsim.Node;
import dev.detsim.Sent;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.TimeLimitError;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.RecordingPlan;
import java.net.DatagramSocket;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What reports, files of events and counters tell of the network. */
class WhatOneSeesTest {
    private static final int PORT = 7000;

    /** A server that accepts one connection, writes three bytes and waits for an answer that never comes. */
    private static void serve() throws Exception {
        try (ServerSocket listener = new ServerSocket(PORT);
                DatagramSocket _ = new DatagramSocket(53);
                Socket socket = listener.accept()) {
            socket.getOutputStream().write(new byte[3]);
            socket.getInputStream().read();
        }
    }

    private static void connect(Sim sim) throws Exception {
        Node server = sim.node("server").main(WhatOneSeesTest::serve).start();
        Thread.sleep(100);
        Socket socket = new Socket("server", PORT);
        Thread.sleep(100);
        assertThat(socket.getInputStream().available()).isEqualTo(3);
        assertThat(server.isRunning()).isTrue();
    }

    @Test
    void timeLimitsAndDeadlocksListTheSocketsOfAllNodes() {
        assertListsSockets(TimeLimitError.class, _ -> Thread.sleep(Duration.ofHours(1)));
        assertListsSockets(DeadlockError.class, _ -> new CountDownLatch(1).await());
    }

    /** What the body does after it has connected ends in such an error. */
    private static void assertListsSockets(Class<? extends Error> type, SimBody waits) {
        assertThat(Worlds.run(RunOptions.of(1).limited(Duration.ofSeconds(10)), sim -> {
            connect(sim);
            waits.run(sim);
        }).failure()).get().isInstanceOf(type).asString().contains("""
                sockets of test
                    tcp 10.0.0.1:32768 to 10.0.0.2:7000, 3 bytes unread, 0 bytes unacknowledged
                sockets of server
                    tcp 0.0.0.0:7000 listening, 0 connections not yet accepted
                    udp 0.0.0.0:53, 0 datagrams unread
                    tcp 10.0.0.2:7000 to 10.0.0.1:32768, 0 bytes unread, 0 bytes unacknowledged
                """);
    }

    @Test
    void packetsAreCountedAndWrittenDown(@TempDir Path folder) throws Exception {
        Path events = folder.resolve("events.tsv");
        RunOptions options = RunOptions.of(1).recorded(new RecordingPlan(0, Optional.of(events.toString())));
        assertThat(Worlds.run(options, sim -> {
            connect(sim);
            Node server = sim.node("other");
            assertThat(sim.network().sent(server, server)).isEqualTo(new Sent(0, 0, 0));
        }).failure()).isEmpty();
        List<String> packets = Files.readAllLines(events).stream().filter(line -> line.contains("PACKET")).toList();
        assertThat(packets).anyMatch(line -> line.matches(
                ".*\\tserver\\t.*\\tPACKET\\ttest\\t\\d+\\.\\d{9}\\t3 bytes from 10.0.0.2:7000 to 10.0.0.1:32768"));
    }

    @Test
    void whatIsLostIsCountedToo() {
        assertThat(Worlds.run(RunOptions.of(1), sim -> {
            Node one = sim.node("one").main(() -> new DatagramSocket(PORT).close()).start();
            Node two = sim.node("two");
            sim.network().to(two).loss(1);
            Thread.sleep(100);
            assertThat(one.isRunning()).isFalse();
            one.main(() -> {
                sim.network().mailbox().send("two", "lost");
                sim.network().mailbox().send("one", "kept");
            }).start();
            Thread.sleep(100);
            assertThat(sim.network().sent(one, two)).isEqualTo(new Sent(1, 1, 0));
            assertThat(sim.network().sent(one, one)).isEqualTo(new Sent(1, 0, 0));
        }).failure()).isEmpty();
    }
}

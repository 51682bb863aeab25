package dev.detsim.tests.net;

import dev.detsim.Delays;
import dev.detsim.Mailbox;
import dev.detsim.Network;
import dev.detsim.Node;
import dev.detsim.RunResult;
import dev.detsim.Sim;
import dev.detsim.core.plan.NodeSpeed;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.plan.ThreadPlan;
import dev.detsim.core.run.Worlds;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Two idle nodes, whose sockets and mailboxes the test's thread uses. Each packet takes 100 ms, and nothing else takes time. */
record TwoNodes(Network network, Node a, Node b) {
    private static final Duration LATENCY = Duration.ofMillis(100);
    private static final RunPlan UNDISTURBED = RunPlan.of(3).scheduled(
            new ThreadPlan(Optional.empty(), Stream.of("test", "a", "b").map(name -> new NodeSpeed(name, 0)).toList(),
                    Delays.NONE, Optional.empty(), Optional.empty()));

    @FunctionalInterface
    interface Body {
        void run(TwoNodes nodes) throws Exception;
    }

    record Connection(Socket client, Socket server) {
    }

    /** Runs a body that must pass. */
    static RunResult run(Body body) {
        RunResult result = Worlds.run(RunOptions.of(UNDISTURBED), sim -> {
            sim.network().latency(LATENCY, LATENCY);
            body.run(new TwoNodes(sim.network(), idle(sim, "a"), idle(sim, "b")));
        });
        result.failure().ifPresent(failure -> {
            throw new AssertionError(failure.getMessage(), failure);
        });
        return result;
    }

    private static Node idle(Sim sim, String name) {
        return sim.node(name).main(() -> Thread.sleep(Duration.ofDays(1))).start();
    }

    static Connection connect(Node from, Node to, int port) throws Exception {
        try (ServerSocket listener = to.call(() -> new ServerSocket(port))) {
            return new Connection(from.call(() -> dial(to, port)), to.call(listener::accept));
        }
    }

    static Socket dial(Node to, int port) throws IOException {
        var socket = new Socket();
        socket.connect(new InetSocketAddress(to.address(), port));
        return socket;
    }

    Mailbox mailbox(Node node) throws Exception {
        return node.call(network::mailbox);
    }

    /** Takes the messages of a type that have arrived. */
    static <T> List<T> drain(Mailbox mailbox, Class<T> type) throws InterruptedException {
        var messages = new ArrayList<T>();
        try {
            while (true) {
                messages.add(mailbox.receive(type, Duration.ZERO).message());
            }
        } catch (TimeoutException empty) {
            return messages;
        }
    }
}

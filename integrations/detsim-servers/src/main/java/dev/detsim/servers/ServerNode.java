package dev.detsim.servers;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.servers.process.Frame;
import dev.detsim.servers.process.Tracer;
import dev.detsim.servers.relay.Relay;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** Runs a command as the process of a node. If the node is killed, the real server gets no further step, so its files stay as they are. */
final class ServerNode implements Relay.Server {
    /** Statuses above this one stand for a signal. */
    private static final int SIGNALED = 128;
    private static final int TERMINATED = SIGNALED + 15;
    private static final int SHOWN_OUTPUT = 1000;
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    private final Sim sim;
    private final Node node;
    private final Tracer tracer;
    private final List<String> command;
    private final Map<String, String> variables;
    private final StringBuilder output = new StringBuilder();
    /** Opens when the awaited port listens, or the server has ended. */
    private final CountDownLatch started = new CountDownLatch(1);
    /** Empty unless a thread waits for the first start. That thread then reports an early exit. */
    private OptionalInt awaitedPort = OptionalInt.empty();
    private OptionalInt earlyStatus = OptionalInt.empty();
    private boolean isStopping;
    private boolean isQuiet;

    /** Makes a command the node's program. Its first word is an absolute path. */
    ServerNode(Sim sim, Node node, Tracer tracer, List<String> command, Map<String, String> variables) {
        this.sim = sim;
        this.node = node;
        this.tracer = tracer;
        this.command = command;
        this.variables = variables;
        node.main(this::serve);
    }

    /** Starts the node, and waits until it listens on a port. */
    Node start(int port) throws InterruptedException {
        awaitedPort = OptionalInt.of(port);
        node.start();
        if (!started.await(START_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            node.kill();
            throw failure("did not listen on the port [" + port + "] within " + START_TIMEOUT.toSeconds()
                    + " s of virtual time");
        }
        if (earlyStatus.isPresent()) {
            throw failure(
                    "exited with the status [" + earlyStatus.getAsInt() + "] before it listened on the port " + port
                            + (earlyStatus.getAsInt() == 0 ? ". A server must stay in the foreground" : ""));
        }
        return node;
    }

    /** Starts the node, and waits until the command has ended. Its output is shown only if it fails. */
    void runToEnd() throws InterruptedException {
        isQuiet = true;
        node.start().awaitExit(sim.integration().timeLimit());
    }

    private void serve() throws IOException {
        isStopping = false;
        output.setLength(0);
        long seed = ThreadLocalRandom.current().nextLong();
        Outside.run(sim, () -> tracer.start(seed, command, variables));
        var relay = new Relay(sim.integration(), this);
        if (!terminatesOnStop(relay)) {
            return;
        }
        int status = relay.run();
        if (awaitedPort.isPresent()) {
            awaitedPort = OptionalInt.empty();
            earlyStatus = OptionalInt.of(status);
            started.countDown();
        } else if (isStopping ? status > SIGNALED && status != TERMINATED : status != 0) {
            throw failure("exited with the status [" + status + "]");
        }
        Runtime.getRuntime().halt(status);
    }

    /** Makes a stop of the node send SIGTERM to the server. Returns false if the node is already stopping. */
    private boolean terminatesOnStop(Relay relay) {
        Thread main = Thread.currentThread();
        try {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                isStopping = true;
                relay.terminate();
                try {
                    main.join();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }, "shutdown"));
            return true;
        } catch (IllegalStateException alreadyStopping) {
            return false;
        }
    }

    private NativeServerException failure(String what) {
        return new NativeServerException("[" + command.get(0) + "] on the node [" + node.name() + "] " + what
                + ". Its last output:\n" + output.toString().strip());
    }

    @Override
    public List<Frame> step(List<Frame> input) {
        return Outside.get(sim, () -> tracer.step(input));
    }

    @Override
    public void listens(int port) {
        if (awaitedPort.equals(OptionalInt.of(port))) {
            awaitedPort = OptionalInt.empty();
            started.countDown();
        }
    }

    @Override
    public void printed(byte[] bytes) {
        String text = new String(bytes, UTF_8);
        output.append(text).delete(0, Math.max(0, output.length() - SHOWN_OUTPUT));
        if (!isQuiet) {
            sim.integration().print(text);
        }
    }

    @Override
    public Error refuse(String what, String remedy) {
        return sim.integration().refuse("on the node [" + node.name() + "], " + what, remedy);
    }
}

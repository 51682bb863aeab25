package dev.detsim.servers;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.core.access.WorldAccess;
import dev.detsim.servers.common.StopHook;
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
    /** The exit status of a program that has no handler for SIGTERM. */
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
    private OptionalInt exitStatus = OptionalInt.empty();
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
        node.start().awaitExit(WorldAccess.of(sim).timeLimit());
    }

    private void serve() throws IOException {
        isStopping = false;
        output.setLength(0);
        exitStatus = OptionalInt.empty();
        startTracer();
        var relay = new Relay(WorldAccess.of(sim), this);
        // If the test allows this method's exception, the node must not report the status of a clean stop.
        if (!StopHook.install(() -> terminate(relay), () -> exitStatus.ifPresent(Runtime.getRuntime()::halt))) {
            return;
        }
        int status = run(relay);
        exitStatus = OptionalInt.of(status);
        if (awaitedPort.isPresent()) {
            awaitedPort = OptionalInt.empty();
            earlyStatus = OptionalInt.of(status);
            started.countDown();
        } else if (status != 0 && !(isStopping && status == TERMINATED)) {
            throw failure(describeExit(status));
        }
        Runtime.getRuntime().halt(status);
    }

    /** Saved plans and baselines quote these words. An entry for another exit must not excuse an error during a stop. */
    private String describeExit(int status) {
        return "exited" + (isStopping && status <= SIGNALED ? " during a stop" : "") + " with the status ["
                + status + "]";
    }

    private void startTracer() {
        long seed = ThreadLocalRandom.current().nextLong();
        try {
            Outside.run(sim, () -> tracer.start(seed, command, variables));
        } catch (NativeServerException e) {
            throw refuse("a server whose tracer does not start (" + e.getCause() + ")",
                    "check that java.io.tmpdir allows programs to run, and the limits on processes and open files");
        }
    }

    /** Returns the server's exit status. An exception here is an error of detsim or of the machine, which no test may allow. */
    private int run(Relay relay) throws IOException {
        try {
            return relay.run();
        } catch (IOException | RuntimeException e) {
            sim.integration().fail(e);
            throw e;
        }
    }

    private void terminate(Relay relay) {
        isStopping = true;
        relay.terminate();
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
            WorldAccess.of(sim).print(text);
        }
    }

    @Override
    public Error refuse(String what, String remedy) {
        return WorldAccess.of(sim).refuse("on the node [" + node.name() + "], " + what, remedy);
    }
}

package dev.detsim.postgres;

import dev.detsim.postgres.events.SessionLog;
import dev.detsim.postgres.server.Backend;
import dev.detsim.postgres.server.Backend.Flag;
import dev.detsim.postgres.server.Backend.Go;
import dev.detsim.postgres.server.Backend.KeepAlive;
import dev.detsim.postgres.server.Backend.Step;
import dev.detsim.postgres.server.Preemption;
import dev.detsim.servers.common.Event;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;

/** One client connection. A simulated thread takes the steps of the real backend, so the scheduler decides which backend runs next. */
final class Session {
    private static final Input NOTHING = new Input(new byte[0], Set.of());

    private final ServerNode node;
    private final Socket client;
    private final String name;
    private final BlockingQueue<Input> inputs = new LinkedBlockingQueue<>();
    private final @Nullable SessionLog log;
    private final Thread runner;
    private int processId;

    /** A reason for the backend to run. */
    private static final class Input {
        final byte[] bytes;
        final Set<Flag> flags;

        Input(byte[] bytes, Set<Flag> flags) {
            this.bytes = bytes;
            this.flags = flags;
        }
    }

    Session(ServerNode node, Socket client, String name) {
        this.node = node;
        this.client = client;
        this.name = name;
        log = node.real.world().isRecording() ? node.real.get(() -> new SessionLog(name, node.overlaps)) : null;
        runner = new Thread(this::run, name);
    }

    void start() {
        new Thread(this::read, name + " reader").start();
        runner.start();
    }

    int processId() {
        return processId;
    }

    void wake() {
        inputs.add(NOTHING);
    }

    /** Ends the backend as a fast shutdown does. Its client gets the error 57P01. */
    void terminate() {
        inputs.add(new Input(NOTHING.bytes, Set.of(Flag.TERMINATE)));
    }

    void join() throws InterruptedException {
        runner.join();
    }

    private void read() {
        try {
            client.setTcpNoDelay(true);
            client.setKeepAlive(true);
            var in = client.getInputStream();
            byte[] buffer = new byte[8192];
            for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
                inputs.add(new Input(Arrays.copyOf(buffer, length), Set.of()));
            }
        } catch (IOException reset) {
            // The backend treats a reset like any other end of its input.
        }
        inputs.add(new Input(NOTHING.bytes, Set.of(Flag.END_OF_INPUT)));
    }

    private void run() {
        Backend backend = node.server.backend(client.getLocalAddress(),
                new InetSocketAddress(client.getInetAddress(), client.getPort()));
        try {
            for (Step step = step(backend, NOTHING, Duration.ZERO); !step.hasExited();) {
                step = step.asksForDelay() ? step(backend, NOTHING, delay())
                        : step(backend, await(step.deadline()), Duration.ZERO);
            }
            node.ended(this);
            client.close();
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException("the session " + name + " cannot go on", e);
        }
    }

    private Input await(long deadline) throws InterruptedException {
        Input input =
                deadline == Backend.NEVER ? inputs.take() : inputs.poll(deadline - micros(), TimeUnit.MICROSECONDS);
        return input == null ? NOTHING : input;
    }

    /** Returns how much longer the current statement takes. */
    private Duration delay() {
        Duration delay = node.slowStatements.nextDelay();
        if (log != null && !delay.isZero()) {
            show(node.real.get(() -> log.delayed(delay)));
        }
        return delay;
    }

    private Step step(Backend backend, Input input, Duration delay) {
        var flags = EnumSet.noneOf(Flag.class);
        flags.addAll(input.flags);
        if (node.slowStatements.arePossible()) {
            flags.add(Flag.MAY_BE_SLOW);
        }
        node.real.world().pendingAbort(node.node)
                .ifPresent(state -> flags.add(state.equals("40P01") ? Flag.DEADLOCKS : Flag.FAILS_TO_SERIALIZE));
        var go = new Go(ServerNode.wallMicros(), micros(), TimeUnit.MICROSECONDS.convert(delay),
                Preemption.choose(ThreadLocalRandom.current()), flags);
        Step step = node.real.getOrFail(() -> backend.step(go, input.bytes));
        processId = step.processId();
        if (step.hasAborted()) {
            node.real.world().aborted(node.node);
        }
        if (log != null) {
            show(node.real.get(() -> log.step(input.bytes, step.output(), step.awaitedLock())));
        }
        step.keepAlive().ifPresent(this::configure);
        for (int signaled : step.signaled()) {
            node.wake(signaled);
        }
        write(step.output());
        return step;
    }

    private void configure(KeepAlive options) {
        try {
            client.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, options.idle());
            client.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, options.interval());
            client.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, options.count());
        } catch (IOException gone) {
            // The reader sees that the connection is broken, and ends the input.
        }
    }

    private void show(List<Event> events) {
        for (Event event : events) {
            event.addTo(node.real.world());
        }
    }

    private void write(byte[] output) {
        try {
            if (output.length > 0) {
                client.getOutputStream().write(output);
            }
        } catch (IOException gone) {
            // The reader sees the same error, and ends the input.
        }
    }

    private long micros() {
        return node.sim.now().toNanos() / 1000;
    }
}

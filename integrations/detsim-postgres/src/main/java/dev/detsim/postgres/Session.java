package dev.detsim.postgres;

import dev.detsim.postgres.events.Event;
import dev.detsim.postgres.events.SessionLog;
import dev.detsim.postgres.server.Backend;
import dev.detsim.postgres.server.Backend.Go;
import dev.detsim.postgres.server.Backend.Step;
import java.io.IOException;
import java.net.Socket;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One client connection. A simulated thread takes the steps of the real backend, so the scheduler decides which backend runs next. */
final class Session {
    /** In one of this many steps, a statement lets other backends run after it has taken its snapshot. */
    private static final int YIELDS_ONE_IN = 4;
    private static final Input NOTHING = new Input(new byte[0], false);

    private final ServerNode node;
    private final Socket client;
    private final String name;
    private final BlockingQueue<Input> inputs = new LinkedBlockingQueue<>();
    private final @Nullable SessionLog log;
    private int processId;

    /** A reason for the backend to run. */
    private static final class Input {
        final byte[] bytes;
        final boolean isEnd;

        Input(byte[] bytes, boolean isEnd) {
            this.bytes = bytes;
            this.isEnd = isEnd;
        }
    }

    Session(ServerNode node, Socket client, String name) {
        this.node = node;
        this.client = client;
        this.name = name;
        log = node.real.world().isRecording() ? node.real.get(() -> new SessionLog(name, node.overlaps)) : null;
    }

    void start() {
        new Thread(this::read, name + " reader").start();
        new Thread(this::run, name).start();
    }

    int processId() {
        return processId;
    }

    void wake() {
        inputs.add(NOTHING);
    }

    private void read() {
        try {
            client.setTcpNoDelay(true);
            client.setKeepAlive(true);
            var in = client.getInputStream();
            byte[] buffer = new byte[8192];
            for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
                inputs.add(new Input(Arrays.copyOf(buffer, length), false));
            }
        } catch (IOException reset) {
            // The backend treats a reset like any other end of its input.
        }
        inputs.add(new Input(NOTHING.bytes, true));
    }

    private void run() {
        Backend backend = node.server.backend();
        try {
            for (Step step = step(backend, NOTHING); !step.hasExited();) {
                step = step(backend, await(step.deadline()));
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

    private Step step(Backend backend, Input input) {
        boolean yields = ThreadLocalRandom.current().nextInt(YIELDS_ONE_IN) == 0;
        var go = new Go(ServerNode.wallMicros(), micros(), input.isEnd, yields);
        Step step = node.real.get(() -> backend.step(go, input.bytes));
        processId = step.processId();
        if (log != null) {
            describe(log, input, step);
        }
        for (int signaled : step.signaled()) {
            node.wake(signaled);
        }
        write(step.output());
        return step;
    }

    private void describe(SessionLog sessionLog, Input input, Step step) {
        List<Event> events = node.real.get(() -> sessionLog.step(input.bytes, step.output(), step.awaitedLock()));
        for (Event event : events) {
            if (event.isHighlighted()) {
                node.real.world().highlight(event.type(), event.text());
            } else {
                node.real.world().emit(event.type(), event.text());
            }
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

package dev.detsim.workload;

import dev.detsim.check.Operation;
import dev.detsim.core.access.WorldAccess;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * A second connection to the server of one client, which reads back what the other clients have written. The client itself leaves a deposed
 * leader as soon as a write blocks there. The reader never writes, so it stays for as long as that server answers reads.
 *
 * <p>A reader works only while the faults last. No writer waits for it, and of the writes that it misses while it is busy, it reads back the
 * latest. Its failures are no symptoms and do not count against the recovery, because a system may limit its connections.
 */
final class Reader<C extends WorkloadClient, I, O> {
    private static final String PREFIX = "reader";

    final String name;
    private final Client<C, I, O> client;
    private final WorkloadRun<C, I, O> run;
    private final Sessions<C, I, O> sessions;
    private final ClientSymptoms symptoms;
    /** The next read-back; an empty one ends the driver. */
    private final BlockingQueue<Optional<ReadBack<C, I, O>>> next = new LinkedBlockingQueue<>();
    private @Nullable Driver driver;
    private Connections connections = Connections.UNKNOWN;

    /** A task, with its name in plans. */
    private record ReadBack<C, I, O>(String name, Task<C, I, O> task) {
    }

    /** Whether the connector opens a new connection for each call. A shared one may not be safe for two threads. */
    private enum Connections {
        UNKNOWN,
        SEPARATE,
        SHARED
    }

    Reader(Client<C, I, O> client, WorkloadRun<C, I, O> run) {
        this.client = client;
        this.run = run;
        name = name(client.index);
        symptoms = new ClientSymptoms(WorldAccess.of(run.sim), run.tally, false);
        var recorder = new Recorder<>(name, run, symptoms);
        sessions = new Sessions<>(name, client.index, run.workload.options,
                () -> new Session<>(this::connect, recorder, run.assertions));
    }

    /** Returns the name in the history of the reader beside the client {@code index}. */
    static String name(int index) {
        return PREFIX + (index + 1);
    }

    static boolean hasPerformed(Operation<?, ?> operation) {
        return operation.client().startsWith(PREFIX);
    }

    /** Returns whether it can take a task. Its first connection has to be compared with that of its client. */
    boolean isAvailable() {
        return connections == Connections.SEPARATE
                || (connections == Connections.UNKNOWN && client.connection() != null);
    }

    /** Performs a task soon, in place of any that has not begun. */
    void offer(String nameInPlans, Task<C, I, O> task) {
        next.clear();
        next.add(Optional.of(new ReadBack<>(nameInPlans, task)));
        if (driver == null) {
            driver = new Driver();
            driver.start();
        }
    }

    /** Makes it close its connection after the tasks that it has. */
    void stop() {
        if (driver != null) {
            next.add(Optional.empty());
        }
    }

    void awaitEnd() throws InterruptedException {
        if (driver != null) {
            driver.join();
        }
    }

    private C connect() throws Exception {
        C ofClient = client.connection();
        if (connections == Connections.SHARED || (connections == Connections.UNKNOWN && ofClient == null)) {
            throw new IllegalStateException("the reader has no connection of its own");
        }
        C own = run.workload.connector.connect(client.index);
        if (ofClient != null && own == ofClient) {
            connections = Connections.SHARED;
            throw new IllegalStateException("the reader has no connection of its own");
        }
        connections = Connections.SEPARATE;
        return own;
    }

    /** The thread that waits for the reader's operations. */
    private final class Driver extends Thread {
        Driver() {
            super(name + "-driver");
        }

        @Override
        public void run() {
            WorldAccess.of(run.sim).drivesWorkload();
            try {
                for (var read = next.take(); read.isPresent(); read = next.take()) {
                    perform(read.get());
                }
                sessions.close();
            } catch (InterruptedException e) {
                interrupt();
            }
        }

        private void perform(ReadBack<C, I, O> read) throws InterruptedException {
            run.suspects.starts(name, read.name, read.task.kind());
            symptoms.starts(read.task);
            if (sessions.perform(read.task).isSuccess()) {
                WorldAccess.of(run.sim).operationSucceeded();
            }
        }
    }
}

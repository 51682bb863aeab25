package dev.detsim.workload;

import dev.detsim.Integration.Phase;
import dev.detsim.Sim;
import dev.detsim.check.Anomaly;
import dev.detsim.check.History;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Takes a workload through its phases.
 *
 * <p>The agent does not rewrite this package, so it has no scheduling points. Its threads switch only where they wait or call other code, and
 * share their state without locks.
 */
final class WorkloadRun<C extends WorkloadClient, I, O> {
    /** The first pause between two rounds of final reads, in nanoseconds. Each further pause is twice as long. */
    private static final long FIRST_PAUSE = 100_000_000;

    final Workload<C, I, O> workload;
    final Sim sim;
    final History<I, O> history;
    final Tally tally;
    private final Options options;
    private final List<Client<C, I, O>> clients = new ArrayList<>();
    /** The clients that have not finished the latest phase in time. */
    private List<String> waiting = List.of();

    /** What each client does in a phase. */
    @FunctionalInterface
    private interface Step<T> {
        /** Returns false if the time for recovery has run out. */
        boolean take(T client) throws Exception;
    }

    WorkloadRun(Workload<C, I, O> workload, Sim sim) {
        this.workload = workload;
        this.sim = sim;
        options = workload.options;
        // The clocks of the nodes can be wrong.
        history = new History<>(() -> Instant.EPOCH.plus(sim.now()));
        tally = new Tally(options.neededSuccesses());
    }

    History<I, O> run() throws Exception {
        createClients();
        long start = now();
        var turns = start(client -> client.takeTurns(start));
        TimeUnit.NANOSECONDS.sleep(options.duration.toNanos());
        sim.heal();
        await(turns);
        long deadline = now() + options.recovery.toNanos();
        if (!workload.isLocal() || !tally.isEnough()) {
            await(start(client -> client.recover(deadline)));
        }
        var anomalies = finalCheck(deadline);
        tally.countIn(sim);
        anomalies.forEach(this::highlight);
        Anomaly.assertNone(anomalies);
        if (!waiting.isEmpty()) {
            throw tally.tooFew(waiting, options.recovery);
        }
        await(start(Client::close));
        return history;
    }

    private void createClients() throws Exception {
        for (var node : options.nodes) {
            if (!sim.integration().hasMain(node)) {
                node.main(() -> new CountDownLatch(1).await()).start();
            }
        }
        for (int index = 0; index < options.clients; index++) {
            var client = new Client<>(index, this);
            if (!sim.operation(client.nameInPlans(), () -> clients.add(client))) {
                tally.remove(options.operations);
            }
        }
    }

    /** A replica may lag and a message may be redelivered late, so a loss counts only once the time for recovery is over. */
    private List<Anomaly> finalCheck(long deadline) throws Exception {
        for (long pause = FIRST_PAUSE;; pause *= 2) {
            var task = workload.finalTask();
            if (task.isPresent() && waiting.isEmpty()) {
                await(start(client -> client.finish(task.get(), deadline)));
            }
            var anomalies = workload.check(history);
            var certain = anomalies.stream().filter(anomaly -> !anomaly.kind().equals(Anomaly.LOST)).toList();
            if (anomalies.isEmpty() || !certain.isEmpty() || !waiting.isEmpty()) {
                return certain;
            }
            if (now() >= deadline) {
                return anomalies;
            }
            TimeUnit.NANOSECONDS.sleep(Math.min(pause, deadline - now()));
        }
    }

    private void highlight(Anomaly anomaly) {
        anomaly.operations().forEach(number -> sim.integration().operation(number, "", Phase.ANOMALY, anomaly::kind));
    }

    /** A client's part in a phase. */
    private final class Part extends Thread {
        final Client<C, I, O> client;
        final Step<Client<C, I, O>> step;
        boolean isInTime;
        @Nullable
        Exception thrown;

        Part(Client<C, I, O> client, Step<Client<C, I, O>> step) {
            super(workload.isLocal() ? client.name : client.name + "-driver");
            this.client = client;
            this.step = step;
        }

        @Override
        public void run() {
            try {
                isInTime = step.take(client);
            } catch (Exception e) {
                thrown = e;
            }
        }
    }

    private List<Part> start(Step<Client<C, I, O>> step) {
        var parts = clients.stream().map(client -> new Part(client, step)).toList();
        parts.forEach(Part::start);
        return parts;
    }

    private void await(List<Part> parts) throws Exception {
        for (var part : parts) {
            part.join();
            if (part.thrown != null) {
                throw part.thrown;
            }
        }
        waiting = parts.stream().filter(part -> !part.isInTime).map(part -> part.client.name).toList();
    }

    private long now() {
        return sim.now().toNanos();
    }
}

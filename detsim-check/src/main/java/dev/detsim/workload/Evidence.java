package dev.detsim.workload;

import dev.detsim.check.Anomaly;
import dev.detsim.check.Operation;
import dev.detsim.core.access.WorldAccess;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/**
 * The phase that rejects a history which is valid only because too little has happened. A checker accepts operations that fail, and some
 * guarantees also hold in a system that does nothing. The clients therefore try to produce the missing evidence, and the run fails if they cannot.
 *
 * <p>This phase follows the final check, because its writes could hide a lost value. It adds nothing to a run that already has the evidence.
 */
final class Evidence<C extends WorkloadClient, I, O> {
    /** The kind of anomaly for operations that succeed, but test nothing. */
    static final String NOTHING_CHECKED = "nothing checked";

    /** The pause after the first round of writes, in nanoseconds. Each further pause is twice as long, up to the limit below. */
    private static final long FIRST_PAUSE = 10_000_000;
    /** The time for recovery, divided by this, is the longest pause. */
    private static final int PAUSES_PER_RECOVERY = 100;
    /** Minimum number of rounds before a failure. A correct system may refuse a transfer or drop a message, and a round may be slow. */
    private static final int FEWEST_ROUNDS = 30;

    final WorkloadRun<C, I, O> run;
    private final Options options;
    private final Instant healed;
    private final long endOfRecovery;

    /** Must be called when the faults have ended. */
    Evidence(WorkloadRun<C, I, O> run, long endOfRecovery) {
        this.run = run;
        this.endOfRecovery = endOfRecovery;
        options = run.workload.options;
        healed = Instant.EPOCH.plus(run.sim.now());
    }

    /**
     * Runs the phase, and returns the anomalies of the longer history.
     *
     * @throws AssertionError if an operation keeps failing
     */
    List<Anomaly> complete() throws Exception {
        var failing = run.clients.stream().filter(Client::hasFailures).toList();
        long deadline = deadline();
        var anomalies =
                failing.isEmpty() ? List.<Anomaly>of() : run.throttled(deadline, () -> retry(failing, deadline));
        return anomalies.isEmpty() && run.isInTime() ? run.workload.checkEffects(this) : anomalies;
    }

    private List<Anomaly> retry(List<Client<C, I, O>> clients, long deadline) throws Exception {
        var stuck = new TreeMap<Integer, Client.Failed<C, I, O>>();
        run.await(run.start(clients, client -> {
            client.retryFailures(deadline).ifPresent(failed -> stuck.put(client.index, failed));
            return true;
        }));
        var anomalies = run.finalCheck(run.newDeadline());
        if (stuck.isEmpty() || !anomalies.isEmpty() || !run.isInTime()) {
            return anomalies;
        }
        var first = stuck.firstEntry().getValue();
        run.suspects.blameStalled(List.of(first.name()));
        run.tally.countIn(run.sim);
        throw Tally.keptFailing(clients.stream()
                .flatMap(client -> Optional.ofNullable(stuck.get(client.index)).stream()
                        .map(failed -> nameWithServer(client) + ": " + failed.task().text()))
                .toList(),
                options.recovery, first.exception());
    }

    private String nameWithServer(Client<C, I, O> client) {
        return options.servers.isEmpty() ? client.name : client.name + " at " + run.servers.of(client).name();
    }

    /**
     * Lets each client write and read, until the writes after the faults have had a visible effect or the time is over.
     *
     * @param kind the kind of the tasks that write
     * @param missing takes the names of the clients and their operations after the faults, and explains which effect is missing
     */
    List<Anomaly> awaitEffects(String kind, BiFunction<List<String>, List<Operation<I, O>>, Optional<Anomaly>> missing)
            throws Exception {
        var names = run.clients.stream().map(client -> client.name).toList();
        if (missing.apply(names, afterFaults()).isEmpty()) {
            return List.of();
        }
        long deadline = deadline();
        return run.throttled(deadline, () -> {
            long pause = FIRST_PAUSE;
            int rounds = 0;
            do {
                writeAndRead(kind, Math.min(pause, options.recovery.toNanos() / PAUSES_PER_RECOVERY), deadline);
                pause = Math.min(2 * pause, options.recovery.toNanos());
            } while (run.isInTime() && missing.apply(names, afterFaults()).isPresent()
                    && (++rounds < FEWEST_ROUNDS || run.now() < deadline));
            var anomalies = run.finalCheck(run.newDeadline());
            return anomalies.isEmpty() && run.isInTime() ? missing.apply(names, afterFaults()).stream().toList()
                    : anomalies;
        });
    }

    private void writeAndRead(String kind, long pause, long deadline) throws Exception {
        run.await(run.start(run.clients, client -> {
            client.takeTurnOf(kind);
            TimeUnit.NANOSECONDS.sleep(pause);
            return client.finish(run.workload.finalTasks(), deadline);
        }));
    }

    private List<Operation<I, O>> afterFaults() {
        return operations().stream()
                .filter(operation -> !operation.since().isBefore(healed) && !Reader.hasPerformed(operation)).toList();
    }

    /** Reading the history in the simulation would add scheduling points. Only the calling thread ever holds its monitor while it waits. */
    List<Operation<I, O>> operations() {
        return HistoryAccess.outside(WorldAccess.of(run.sim), run.history::operations);
    }

    /** The final reads may have used up the time for recovery, so this phase gets its own. */
    private long deadline() {
        return Math.max(endOfRecovery, run.newDeadline());
    }
}

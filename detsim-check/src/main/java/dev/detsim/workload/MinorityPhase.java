package dev.detsim.workload;

import dev.detsim.Fault;
import dev.detsim.Node;
import dev.detsim.check.Anomaly;
import dev.detsim.core.access.WorldAccess;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The phase of a workload in which a minority of the servers is broken, and the others must answer and catch up without it. */
final class MinorityPhase<C extends WorkloadClient, I, O> {
    /** The turns that each client of the majority takes after its recovery, so that the minority's data becomes outdated. */
    private static final int FURTHER_TURNS = 10;
    /** The first pause between two rounds of final reads, in nanoseconds. Each further pause is twice as long. */
    private static final long FIRST_PAUSE = 100_000_000;
    /** The nanoseconds for which the minority stays broken. Failure detectors commonly wait for up to a minute. */
    private static final long SHORTEST_FAILURE = 70_000_000_000L;

    private final WorkloadRun<C, I, O> run;
    private final MinorityFailure failure;
    private final List<Client<C, I, O>> majority;
    private final List<Client<C, I, O>> minority;
    private boolean isOver;

    /** The clients that have not finished a round in time, and the servers that lack data after it. */
    private record Round(List<String> waiting, List<String> lagging) {
    }

    MinorityPhase(WorkloadRun<C, I, O> run, MinorityFailure failure) {
        this.run = run;
        this.failure = failure;
        majority = run.clients.stream().filter(client -> !failure.servers().contains(run.servers.of(client))).toList();
        minority = run.clients.stream().filter(client -> failure.isOfNetwork() && !majority.contains(client)).toList();
    }

    /**
     * Runs the phase, and throws if the majority makes no progress. Returns the time by which a retry with exponential backoff has followed it.
     *
     * @param lastTurns waits for the operations that began before the faults ended
     * @param deadline  gives the time by which the majority must have recovered
     */
    long run(Node.Main lastTurns, LongSupplier deadline) throws Exception {
        if (failure.kind() == MinorityFailure.Kind.PAUSE) {
            lastTurns.run(); // A client on a paused node could not finish its turn.
        }
        var broken = WorldAccess.of(run.sim).timeOutBrokenConnections();
        Fault fault = failure.inject(run.sim, run.workload.options);
        long began = run.now();
        long failureEnd = run.endOfWait(Math.max(SHORTEST_FAILURE, run.workload.options.recovery.toNanos()));
        lastTurns.run();
        int start = run.servers.mark();
        long end = deadline.getAsLong();
        var probes = run.start(minority, client -> client.keepTrying(taken -> !isOver) && client.tryFinalTasks());
        Round first = round(start, end);
        isOver = true;
        run.await(probes);
        judge(first.waiting, first.lagging, broken);
        WorldAccess.of(run.sim).throttleRecovery(run.sim.now(), Duration.ofNanos(failureEnd));
        TimeUnit.NANOSECONDS.sleep(failureEnd - run.now());
        Round second = round(start, run.newDeadline());
        judge(second.waiting, second.lagging, broken);
        fault.close();
        return run.now() + (run.now() - began);
    }

    /** Lets the majority recover, work and catch up. */
    private Round round(int start, long end) throws Exception {
        run.tally.startRecovery();
        List<String> waiting = run.await(run.start(majority,
                client -> client.recover(end) && client.keepTrying(taken -> taken < FURTHER_TURNS)));
        List<String> lagging = List.of();
        for (long pause = FIRST_PAUSE; waiting.isEmpty(); pause *= 2) {
            boolean isOverdue = run.now() >= end;
            int reads = run.servers.mark();
            waiting = run.await(run.start(majority, client -> client.finish(run.workload.finalTasks(), end)));
            lagging = lagging(start, reads);
            if (lagging.isEmpty() || isOverdue) {
                break;
            }
            TimeUnit.NANOSECONDS.sleep(Math.min(pause, end - run.now()));
        }
        return new Round(waiting, lagging);
    }

    /** What was written before the failure, or through the minority, may be out of the majority's reach. */
    private List<String> lagging(int start, int reads) {
        var names = majority.stream().map(client -> client.name).toList();
        var lagging = run.servers.lagging(reads, write -> write.invoked() >= start && names.contains(write.client()));
        // Final reads can be compared only once the minority's clients have stopped writing.
        return Stream.concat(lagging.stream(), isOver ? run.servers.dissenting(reads).stream() : Stream.empty())
                .filter(run.servers.of(names)::contains).toList();
    }

    private void judge(List<String> waiting, List<String> lagging, Supplier<List<String>> broken) {
        if (waiting.isEmpty() && lagging.isEmpty()) {
            return;
        }
        run.failFor(run.check().stream().filter(anomaly -> !anomaly.kind().equals(Anomaly.LOST))
                .toList(), "");
        if (waiting.isEmpty()) {
            throw new AssertionError(
                    "a server does not catch up while a minority is broken: " + lagging + "\n  " + failure.text());
        }
        run.suspects.blameUnfinished(waiting);
        throw run.tally.tooFew(
                "a server does not answer while a minority is broken: " + run.servers.of(waiting) + "\n  "
                        + failure.text() + "\n  ",
                waiting, run.workload.options.recovery, broken.get());
    }
}

package dev.detsim.workload;

import dev.detsim.Sim;
import dev.detsim.check.Anomaly;
import dev.detsim.check.History;
import dev.detsim.core.access.WorldAccess;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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
    /** The time for recovery, divided by this, is not throttled at its start and at its end. */
    private static final int MARGIN_DIVISOR = 10;
    /** The rounds of final reads that must be complete, if reads may be stale. */
    private static final int ROUNDS = 3;
    /** After a stale final read, the number of complete ones in a row that show that all replicas have caught up. */
    private static final int CONFIRMING_READS = 60;
    /** The nanoseconds over which those reads are spread. */
    private static final long CONFIRMING_TIME = 3_000_000_000L;
    /** Slow reads are not repeated once they have been complete for so many nanoseconds. */
    private static final long LONGEST_CONFIRMATION = 10_000_000_000L;

    final Workload<C, I, O> workload;
    final Sim sim;
    final History<I, O> history;
    final HistoryAccess access;
    final Servers<I, O> servers;
    final Tally tally;
    final Suspects suspects;
    final FailedAssertions assertions;
    /** Null unless the schedule search, or one of its plans, asks for a scenario. */
    final @Nullable Scenario scenario;
    /** The origin of the random numbers of the turns. */
    final long seed;
    final List<Client<C, I, O>> clients = new ArrayList<>();
    final Readers<C, I, O> readers = new Readers<>(this);
    private final Options options;
    /** The clients that have not finished the latest phase in time. */
    private List<String> waiting = List.of();
    /** The {@linkplain Servers#mark mark} before the latest round of final reads. */
    private int lastReads;
    /** The time by which a retry with exponential backoff has followed the failure of a minority, or 0. */
    private long afterMinority;

    /** What each client does in a phase. */
    @FunctionalInterface
    interface Step<T> {
        /** Returns false if the time for recovery has run out. */
        boolean take(T client) throws Exception;
    }

    WorkloadRun(Workload<C, I, O> workload, Sim sim) {
        this.workload = workload;
        this.sim = sim;
        options = workload.options;
        // The clocks of the nodes can be wrong.
        history = new History<>(() -> Instant.EPOCH.plus(sim.now()));
        access = new HistoryAccess(history, WorldAccess.of(sim));
        servers = new Servers<>(workload, () -> access.read(history::operations));
        suspects = new Suspects(WorldAccess.of(sim));
        assertions = new FailedAssertions(suspects::blameLatest);
        tally = new Tally(options.neededSuccesses());
        long seedOfRun = sim.seed() + ((long) options.episode << 40);
        int number = workload.scenarios() > 0 ? WorldAccess.of(sim).scenario(workload.scenarios()) : 0;
        scenario = number == 0 ? null : new Scenario(seedOfRun, number, options);
        seed = scenario == null ? seedOfRun : scenario.seed;
    }

    History<I, O> run() throws Exception {
        createClients();
        var times = new Timetable(options, now(), workload.isLocal() ? Optional::empty
                : WorldAccess.of(sim).allowLongOutage(options.duration, options.recovery, options.hasFixedDuration));
        var turns = start(client -> client.takeTurns(times));
        TimeUnit.NANOSECONDS.sleep(options.duration.toNanos());
        TimeUnit.NANOSECONDS.sleep(times.end() - now());
        var minority = options.breaksMinority
                ? MinorityFailure.of(seed, options.servers, WorldAccess.of(sim).areCrashesEnabled())
                : Optional.<MinorityFailure>empty();
        sim.heal();
        LongSupplier nextDeadline =
                () -> Math.max(now(), Math.max(times.afterBackoff(), afterMinority)) + options.recovery.toNanos();
        if (minority.isPresent()) {
            sim.operation((options.episode == 0 ? "" : "episode" + options.episode + "/") + "minority failure",
                    () -> afterMinority =
                            new MinorityPhase<>(this, minority.get()).run(() -> finishTurns(turns), nextDeadline));
        }
        Supplier<List<String>> broken =
                options.servers.isEmpty() ? WorldAccess.of(sim).timeOutBrokenConnections() : List::of;
        finishTurns(turns);
        long deadline = nextDeadline.getAsLong();
        var evidence = new Evidence<>(this, deadline);
        var anomalies = recoverAndCheck(deadline);
        if (!options.servers.isEmpty()) {
            boolean mayHelp = WorldAccess.of(sim).hasBrokenConnections();
            broken = WorldAccess.of(sim).timeOutBrokenConnections();
            anomalies = mayHelp ? afterTcpTimeouts(anomalies) : anomalies;
        }
        if (anomalies.isEmpty() && waiting.isEmpty()) {
            anomalies = evidence.complete();
        }
        if (anomalies.isEmpty() && waiting.isEmpty() && !options.servers.isEmpty() && workload.probeServers(this)) {
            anomalies = finalCheck(newDeadline());
        }
        if (anomalies.isEmpty() && waiting.isEmpty() && workload.forbidsRedelivery()) {
            // The wait must not use up the time that the rest of the test needs.
            long end = Math.min(deadline, WorldAccess.of(sim).timeLimit().toNanos() / 4 + times.added());
            await(start(client -> client.watch(end)));
            anomalies = finalCheck(newDeadline());
        }
        tally.countIn(sim);
        failFor(withStall(anomalies), laggingLine(anomalies));
        if (!waiting.isEmpty()) {
            suspects.blameUnfinished(waiting);
            throw tally.tooFew(
                    servers.areSome(servers.of(waiting))
                            ? "a server does not answer after the faults: " + servers.of(waiting) + "\n  " : "",
                    waiting, options.recovery, broken.get());
        }
        if (scenario == null) { // Local clients have nothing to close, and their threads would add schedules.
            await(start(Client::close));
        }
        access.startReading();
        return history;
    }

    private void finishTurns(List<Part> turns) throws Exception {
        await(turns);
        readers.close();
    }

    private List<Anomaly> recoverAndCheck(long deadline) throws Exception {
        return throttled(deadline, () -> {
            if (!workload.isLocal() || !tally.isEnough()) {
                tally.startRecovery();
                await(start(client -> client.recover(deadline)));
            }
            return finalCheck(deadline);
        });
    }

    /** The last tenth of the time runs at full speed, and so does the first unless a node keeps resending. Either is enough if timeouts are generous. */
    List<Anomaly> throttled(long deadline, Callable<List<Anomaly>> phase) throws Exception {
        var margin = options.recovery.dividedBy(MARGIN_DIVISOR);
        WorldAccess.of(sim).throttleRecovery(sim.now().plus(margin), Duration.ofNanos(deadline).minus(margin));
        try {
            return phase.call();
        } finally {
            WorldAccess.of(sim).throttleRecovery(Duration.ZERO, Duration.ZERO);
        }
    }

    /** Gives servers that have not recovered a second chance, now that TCP has given up on the broken connections. Success gets a notice. */
    private List<Anomaly> afterTcpTimeouts(List<Anomaly> before) throws Exception {
        if ((before.isEmpty() && waiting.isEmpty())
                || before.stream().anyMatch(anomaly -> !anomaly.kind().equals(Anomaly.LOST))) {
            return before;
        }
        var behind = waiting.isEmpty() ? servers.behind(lastReads) : servers.of(waiting);
        String problem = (waiting.isEmpty() ? "it still lacked data " : "it still did not answer ")
                + options.recovery.toMillis() + " ms after the faults";
        var after = recoverAndCheck(newDeadline());
        if (after.isEmpty() && waiting.isEmpty()) {
            WorldAccess.of(sim).rescuedByTcp(behind.isEmpty() ? options.servers.get(0).name() : behind.get(0), problem);
        }
        return after;
    }

    /** An anomaly fails the run first, and must not hide that the system has not recovered either. */
    private List<Anomaly> withStall(List<Anomaly> anomalies) {
        return anomalies.isEmpty() || waiting.isEmpty() ? anomalies
                : Stream.concat(anomalies.stream(), Stream.of(new Anomaly("stall", List.of(),
                        "too few operations succeeded: some clients were still waiting after the faults " + waiting)))
                        .toList();
    }

    private String laggingLine(List<Anomaly> anomalies) {
        var lagging = options.servers.isEmpty() || anomalies.isEmpty() || !anomalies.get(0).kind().equals(Anomaly.LOST)
                ? List.<String>of()
                : servers.behind(lastReads);
        return servers.areSome(lagging) ? "a server has not caught up after the faults: " + lagging + "\n" : "";
    }

    /** Throws if there are anomalies. Their explanations follow {@code heading}. */
    void failFor(List<Anomaly> anomalies, String heading) {
        suspects.blame(anomalies);
        Anomaly.assertNone(IntStream.range(0, anomalies.size())
                .mapToObj(index -> new Anomaly(anomalies.get(index).kind(), anomalies.get(index).operations(),
                        (index == 0 ? heading : "") + anomalies.get(index).explanation()
                                + servers.legend(anomalies.get(index))))
                .toList());
    }

    private void createClients() throws Exception {
        for (var node : options.nodes) {
            if (!WorldAccess.of(sim).hasMain(node)) {
                node.main(() -> new CountDownLatch(1).await()).start();
            }
        }
        for (int index = 0; index < options.clients; index++) {
            var client = new Client<>(index, this);
            if (!sim.operation(client.nameInPlans(), () -> clients.add(client))) {
                tally.remove(options.operations);
            } else {
                servers.add(client);
            }
        }
    }

    /**
     * A replica may lag and a message may be redelivered late, so a loss counts only once the time for recovery is over. One round of reads can
     * miss a bad replica by chance, so several in a row must be complete.
     */
    List<Anomaly> finalCheck(long deadline) throws Exception {
        int confirmingRounds = Math.max(ROUNDS, CONFIRMING_READS / Math.max(1, clients.size()));
        int roundsLeft = ROUNDS;
        long spacing = 0;
        long pause = FIRST_PAUSE;
        long completeSince = now();
        boolean wasComplete = false;
        while (true) {
            boolean isOverdue = now() >= deadline;
            // After a complete round, the system has met its deadline, and a read that throws may be retried for longer.
            var anomalies = readAndCheck(wasComplete ? newDeadline() : deadline);
            wasComplete = anomalies.isEmpty();
            if (!anomalies.stream().allMatch(WorkloadRun::isLoss) || !waiting.isEmpty()) {
                return withLastingLoss(anomalies, deadline);
            }
            if (wasComplete) {
                if (!workload.allowsStaleReads() || --roundsLeft == 0 || now() - completeSince > LONGEST_CONFIRMATION) {
                    return anomalies;
                }
                TimeUnit.NANOSECONDS.sleep(spacing);
            } else if (isOverdue) {
                return anomalies;
            } else {
                TimeUnit.NANOSECONDS.sleep(Math.min(pause, deadline - now()));
                pause *= 2;
                completeSince = now();
                roundsLeft = confirmingRounds;
                spacing = CONFIRMING_TIME / confirmingRounds;
            }
        }
    }

    /**
     * Returns the anomalies of a run that fails anyway, with a loss among them only if it lasts until the deadline. The wait takes at most half
     * of the time that the test has left.
     */
    private List<Anomaly> withLastingLoss(List<Anomaly> first, long deadline) throws Exception {
        long end = Math.min(deadline, now() + (WorldAccess.of(sim).timeLimit().toNanos() - now()) / 2);
        var certain = new LinkedHashMap<String, Anomaly>();
        var latest = first;
        for (long pause = FIRST_PAUSE;; pause *= 2) {
            latest.stream().filter(each -> !isLoss(each)).forEach(each -> certain.putIfAbsent(each.kind(), each));
            var losses = waiting.isEmpty() ? latest.stream().filter(WorkloadRun::isLoss).toList() : List.<Anomaly>of();
            if (losses.isEmpty() || now() >= end) {
                return Stream.concat(certain.values().stream(), losses.stream()).toList();
            }
            TimeUnit.NANOSECONDS.sleep(Math.min(pause, end - now()));
            latest = readAndCheck(end);
        }
    }

    private static boolean isLoss(Anomaly anomaly) {
        return anomaly.kind().equals(Anomaly.LOST);
    }

    private List<Anomaly> readAndCheck(long deadline) throws Exception {
        var tasks = workload.finalTasks();
        if (!tasks.isEmpty() && waiting.isEmpty()) {
            lastReads = options.servers.isEmpty() ? 0 : servers.mark();
            await(start(client -> client.finish(tasks, deadline)));
        }
        var anomalies = check();
        return anomalies.isEmpty() && waiting.isEmpty() ? servers.disagreement(lastReads) : anomalies;
    }

    List<Anomaly> check() {
        return access.read(() -> workload.check(history));
    }

    /** A client's part in a phase. */
    final class Part extends Thread {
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
            WorldAccess.of(sim).drivesWorkload();
            try {
                isInTime = step.take(client);
            } catch (Exception e) {
                thrown = e;
            }
        }
    }

    private List<Part> start(Step<Client<C, I, O>> step) throws InterruptedException {
        return start(clients, step);
    }

    /** Starts the parts of some clients. */
    List<Part> start(List<Client<C, I, O>> some, Step<Client<C, I, O>> step) throws InterruptedException {
        var parts = some.stream().map(client -> new Part(client, step)).toList();
        for (var part : parts) {
            part.start();
            if (scenario != null) {
                // The thread runs alone until it waits. Otherwise each order of the starts would be another schedule.
                TimeUnit.MICROSECONDS.sleep(1);
            }
        }
        return parts;
    }

    /** Waits for the parts, and returns the clients that have not finished in time. */
    List<String> await(List<Part> parts) throws Exception {
        for (var part : parts) {
            part.join();
            assertions.throwFirst();
            if (part.thrown != null) {
                throw part.thrown;
            }
        }
        waiting = parts.stream().filter(part -> !part.isInTime).map(part -> part.client.name).toList();
        return waiting;
    }

    /** Returns whether all clients have finished the latest phase in time. */
    boolean isInTime() {
        return waiting.isEmpty();
    }

    /** Returns the end of an optional wait that begins now. It takes at most a quarter of the time that the test has left. */
    long endOfWait(long nanos) {
        return now() + Math.min(nanos, (WorldAccess.of(sim).timeLimit().toNanos() - now()) / 4);
    }

    long newDeadline() {
        return now() + options.recovery.toNanos();
    }

    long now() {
        return sim.now().toNanos();
    }
}

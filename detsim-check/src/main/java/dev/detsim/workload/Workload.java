package dev.detsim.workload;

import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.check.Anomaly;
import dev.detsim.check.History;
import dev.detsim.check.Operation;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.function.Predicate;

/**
 * Clients that perform random operations on the system under test, and a check of their results. A test only says how to perform each operation:
 *
 * <pre>{@code
 * Node server = sim.node("server").main(TicketServer.class).start();
 * sim.faults(Faults.swarm(), List.of(server));
 * new UniqueIdWorkload(client -> () -> takeTicket("server", 7000)).run(sim);
 * }</pre>
 *
 * <p>{@link #run} takes these steps:
 * <ol>
 * <li>Each client performs operations that the seed chooses, spread over the {@link #duration}. Other connections read some of the writes back.
 * <li>{@link Sim#heal} ends the faults.
 * <li>The clients continue until the system has {@linkplain #recovery recovered}.
 * <li>Each client does the workload's final reads. While something seems lost, they are repeated until the time for recovery is over.
 * <li>The workload checks the history.
 * <li>The clients repeat what has not been seen to work, such as a write to one key, until it succeeds or the time for recovery is over.
 * </ol>
 *
 * <p>An operation that throws an exception, {@linkplain #timeout times out} or is cut short by a kill has an unknown outcome: it may take
 * effect at any later time, or never. The client then connects again. An {@link Error}, such as a failed assertion, fails the test. So does an
 * exception that wraps a failed assertion. Shrinking removes clients and operations.
 *
 * @param <C> the operations that the test implements
 * @param <I> the inputs in the history
 * @param <O> the outputs in the history
 */
public abstract class Workload<C extends WorkloadClient, I, O> {
    /** The starts within a round are spread over its length divided by up to 2 to this power. */
    private static final int MOST_HALVINGS = 16;

    final Connector<? extends C> connector;
    final Options options = new Options();

    Workload(Connector<? extends C> connector) {
        this.connector =
                Objects.requireNonNull(connector, "the connector is [null]: expected a function that returns a client");
    }

    /** Runs before the first task is chosen. */
    void prepare(Sim sim) {
    }

    /** Chooses the task of a turn. */
    abstract Task<C, I, O> next(Turn turn);

    /**
     * Returns the start of a turn, in rounds since the start of the workload. In some rounds the clients start at nearly the same instant, and in
     * others far apart, so that operations overlap in every way.
     */
    double start(Turn turn) {
        return turn.round() + Math.scalb(turn.random().nextDouble(), -turn.ofRound().nextInt(MOST_HALVINGS + 1));
    }

    /** Returns the tasks that each client performs after the recovery, each until it returns true. */
    List<Task<C, I, O>> finalTasks() {
        return List.of();
    }

    /** Returns whether only the final reads must be complete, so that they alone can reveal a replica that lacks data. */
    boolean allowsStaleReads() {
        return false;
    }

    /** Returns a test for the earlier writes whose data an operation has read successfully, and which its result lacks. */
    Predicate<Operation<I, O>> missingFrom(Operation<I, O> read) {
        return write -> false;
    }

    /**
     * Returns the clients whose final reads differ from those of the others, if the check itself accepts any state.
     *
     * @param reads the operations of one round of final reads, during which no client has written
     */
    List<String> dissenters(List<Operation<I, O>> all, List<Operation<I, O>> reads) {
        return List.of();
    }

    /** Looks for servers that stay behind in ways that no history shows. Returns whether it has added operations, which need another check. */
    boolean probeServers(WorkloadRun<C, I, O> run) throws Exception {
        return false;
    }

    /** Returns whether the final tasks continue after all messages have arrived, to find late duplicates. */
    boolean forbidsRedelivery() {
        return false;
    }

    /** Follows a successful {@link #check} that would also accept a system that does nothing. Returns an anomaly for such a system. */
    List<Anomaly> checkEffects(Evidence<C, I, O> evidence) throws Exception {
        return List.of();
    }

    /** Throws if the options ask for more operations than a run can finish. */
    void checkSize() {
        options.checkSize(options.operations, "operations",
                "Lower Workload.operations or Workload.clients, and run more seeds instead");
    }

    abstract List<Anomaly> check(History<I, O> history);

    /** Returns the number of {@link Scenario}s for the schedule search. */
    int scenarios() {
        return 0;
    }

    /** Returns whether operations are plain method calls, which neither time out nor need a recovery. */
    boolean isLocal() {
        return false;
    }

    /**
     * Runs the clients as threads of the test's node. This is the default, with three clients.
     *
     * @param count the number of clients
     * @return this workload
     */
    public final Workload<C, I, O> clients(int count) {
        options.clients = Options.atLeast(1, count, "the number of clients");
        options.nodes = List.of();
        return this;
    }

    /**
     * Runs one client on each node, so that faults can hit the clients too. On a node with a program, the client is a thread of its process
     * and shares its static fields. A node without a {@linkplain Node#main main method} gets a process for the client alone.
     *
     * @param nodes the nodes; name one twice to run two clients on it
     * @return this workload
     */
    public final Workload<C, I, O> clients(List<? extends Node> nodes) {
        options.clients = Options.atLeast(1, nodes.size(), "the number of client nodes");
        options.nodes = List.copyOf(nodes);
        return this;
    }

    /**
     * Declares that client {@code i} talks to {@code servers.get(i % servers.size())}, as its {@link Connector} must arrange. Each server must then
     * answer and catch up after the faults, and a failure names the one that does not. A server that recovers only when TCP gives up on a
     * broken connection gets a notice. If there are more servers than clients, this method adds clients.
     *
     * @param servers the servers, in the order of their clients
     * @return this workload
     */
    public final Workload<C, I, O> servers(List<? extends Node> servers) {
        Options.atLeast(1, Objects.requireNonNull(servers, "the servers are [null]: expected a list of nodes").size(),
                "the number of servers");
        options.servers = List.copyOf(servers);
        options.clients = options.nodes.isEmpty() ? Math.max(options.clients, servers.size()) : options.clients;
        return this;
    }

    /**
     * Makes a minority of the {@link #servers} fail when the faults end, in a third of the seeds. It stays broken for at least 70 s, and
     * the other servers must work at the start and at the end of that time. The clients of a minority that is cut off keep working, so the check covers the answers of a deposed leader.
     *
     * @return this workload
     */
    public final Workload<C, I, O> withMinorityFailure() {
        options.breaksMinority = true;
        return this;
    }

    /**
     * Sets how many operations each client starts at most; 100 by default. A client skips the operations whose time passes while it waits.
     * All clients together can have at most ten million.
     *
     * @param perClient the number of operations
     * @return this workload
     */
    public final Workload<C, I, O> operations(int perClient) {
        options.operations = Options.atLeast(1, perClient, "the number of operations");
        return this;
    }

    /**
     * Sets the virtual time over which the operations are spread, and after which the faults end. By default it is 10 s, and in at least half of the
     * seeds the workload also continues through a {@linkplain dev.detsim.Faults#withLongOutages long outage}.
     *
     * @param duration the time
     * @return this workload
     */
    public final Workload<C, I, O> duration(Duration duration) {
        options.duration = Options.positive(duration, "the duration of the workload");
        options.hasFixedDuration = true;
        return this;
    }

    /**
     * Sets how long a client waits for a connection and an operation; 5 s by default. It then interrupts that thread and continues in a new one.
     *
     * @param timeout the virtual time
     * @return this workload
     */
    public final Workload<C, I, O> timeout(Duration timeout) {
        options.timeout = Options.positive(timeout, "the timeout of operations");
        return this;
    }

    /**
     * Sets how long the system has to recover after the faults; 60 s by default. Within that time, each client must perform one more operation
     * and its final reads. Each kind of operation must succeed again, and {@linkplain #minimumSuccesses enough} of them in total.
     * A client whose latest operation of a kind, or latest write to a key, has failed then gets this time again to repeat it.
     * A queue or log that forbids duplicates is polled for all of this time, within the first quarter of the run's time limit.
     *
     * @param within the virtual time
     * @return this workload
     */
    public final Workload<C, I, O> recovery(Duration within) {
        options.recovery = Options.positive(within, "the time for recovery");
        return this;
    }

    /**
     * Sets how many operations must succeed by the end of the recovery; by default, a tenth of those planned for all clients.
     *
     * @param count the number of operations
     * @return this workload
     */
    public final Workload<C, I, O> minimumSuccesses(int count) {
        options.minimumSuccesses =
                OptionalInt.of(Options.atLeast(1, count, "the minimum number of successful operations"));
        return this;
    }

    /**
     * Names the exceptions that prove that an operation had no effect. This makes the checks stricter, and is never required.
     *
     * @param isProof true only if the operation did not and will not take effect. After a retry, a refused connection proves nothing
     * @return this workload
     */
    public final Workload<C, I, O> neverHappened(Predicate<? super Exception> isProof) {
        options.neverHappened =
                Objects.requireNonNull(isProof, "neverHappened is [null]: expected a predicate on exceptions");
        return this;
    }

    /**
     * Chooses other operations for the same seed. Use it in {@link Sim#episodes}, and start each episode with empty data.
     *
     * @param number the number of the episode
     * @return this workload
     */
    public final Workload<C, I, O> episode(int number) {
        options.episode = Options.atLeast(1, number, "the number of the episode");
        return this;
    }

    /**
     * Runs the workload and checks it.
     *
     * @param sim the simulation
     * @return the history, for further checks
     * @throws AssertionError if the history has an anomaly, too few operations succeeded, or they had no effect
     * @throws Exception if the calling thread is interrupted
     */
    public final History<I, O> run(Sim sim) throws Exception {
        checkSize();
        prepare(Objects.requireNonNull(sim, "the simulation is [null]: expected the test's Sim"));
        return new WorkloadRun<>(this, sim).run();
    }
}

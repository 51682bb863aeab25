package dev.detsim.workload;

import dev.detsim.check.Anomaly;
import dev.detsim.check.History;
import dev.detsim.check.Isolation;
import dev.detsim.check.ListAppendChecker;
import dev.detsim.check.Operation;
import dev.detsim.check.Outcome;
import dev.detsim.check.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Runs transactions that append to lists and read them, and finds the anomalies that an isolation level forbids. The lists are {@code k0},
 * {@code k1} and so on, and must be absent at first. At every level, a committed append that the final reads lack is {@code lost}.
 * See {@link ListAppendChecker}.
 */
public final class ListAppendWorkload extends Workload<ListAppendWorkload.Client, Transaction, List<List<Long>>> {
    private static final int MOST_STEPS = 4;
    /** The number of lists that are in use at a time. */
    private static final int ACTIVE_KEYS = 3;
    /** After so many rounds, a new list replaces the oldest, which keeps the lists short. */
    private static final int ROUNDS_PER_KEY = 6;

    private final Isolation level;
    private int highestKey;

    /** The operations of the database. If one of them throws before {@link #commit}, the transaction counts as aborted, and {@link #close} must not
     * commit it. */
    public interface Client extends WorkloadClient {
        /**
         * Begins a transaction. By default, it does nothing, which suits JDBC.
         *
         * @throws Exception if the transaction cannot begin
         */
        default void begin() throws Exception {
        }

        /**
         * Reads a list in the current transaction.
         *
         * @param key the name of the list
         * @return its numbers in order; empty if the list is absent
         * @throws Exception if the transaction has failed
         */
        List<Long> read(String key) throws Exception;

        /**
         * Appends to a list in the current transaction, and creates the list if it is absent.
         *
         * @param key the name of the list
         * @param value a new number
         * @throws Exception if the transaction has failed
         */
        void append(String key, long value) throws Exception;

        /**
         * Commits the current transaction.
         *
         * @throws Exception if the outcome is unknown
         */
        void commit() throws Exception;
    }

    /**
     * Creates the workload.
     *
     * @param level what the database promises
     * @param connector opens a client
     */
    public ListAppendWorkload(Isolation level, Connector<Client> connector) {
        super(connector);
        this.level = Objects.requireNonNull(level, "the isolation level is [null]: expected an Isolation");
    }

    @Override
    Task<Client, Transaction, List<List<Long>>> next(Turn turn) {
        var steps = new ArrayList<Transaction.Step>();
        for (int left = 1 + turn.random().nextInt(MOST_STEPS); left > 0; left--) {
            int key = turn.round() / ROUNDS_PER_KEY + turn.random().nextInt(ACTIVE_KEYS);
            highestKey = Math.max(highestKey, key);
            steps.add(turn.random().nextBoolean() ? new Transaction.Read("k" + key)
                    : append("k" + key, turn, steps.size()));
        }
        return transaction(steps);
    }

    private static Transaction.Step append(String key, Turn turn, int step) {
        return new Transaction.Append(key, turn.unique() * 10 + step);
    }

    private static Task<Client, Transaction, List<List<Long>>> transaction(List<Transaction.Step> steps) {
        var transaction = new Transaction(steps);
        var keys = steps.stream().filter(Transaction.Append.class::isInstance).map(Transaction.Step::key).distinct()
                .toList();
        var task = new Task<>("transaction (" + transaction + ")",
                keys.isEmpty() ? "read-only transaction" : "transaction with appends", task(transaction).body());
        var readBack = keys.stream().<Transaction.Step>map(Transaction.Read::new).toList();
        return keys.isEmpty() ? task
                : task.readBackWith(task(new Transaction(readBack))).writing(keys,
                        later -> transaction(withNewValues(steps, later)));
    }

    private static List<Transaction.Step> withNewValues(List<Transaction.Step> steps, Turn turn) {
        return IntStream.range(0, steps.size()).mapToObj(index -> steps.get(index) instanceof Transaction.Append old
                ? append(old.key(), turn, index) : steps.get(index)).toList();
    }

    /** Reads all lists, in transactions that are no longer than the others, so that the same timeout suits them. */
    @Override
    List<Task<Client, Transaction, List<List<Long>>>> finalTasks() {
        var reads = IntStream
                .rangeClosed(0, highestKey).<Transaction.Step>mapToObj(key -> new Transaction.Read("k" + key)).toList();
        return IntStream.iterate(0, from -> from < reads.size(), from -> from + MOST_STEPS)
                .mapToObj(from -> task(new Transaction(reads.subList(from, Math.min(from + MOST_STEPS, reads.size())))))
                .toList();
    }

    private static Task<Client, Transaction, List<List<Long>>> task(Transaction transaction) {
        return Task.query(transaction, client -> {
            var results = new ArrayList<List<Long>>();
            try {
                client.begin();
                for (var step : transaction.steps()) {
                    if (step instanceof Transaction.Append append) {
                        client.append(append.key(), append.value());
                    } else {
                        results.add(Values.numbers(client.read(step.key()), "read(" + step.key() + ")"));
                    }
                }
            } catch (Exception e) {
                throw new NotApplied(e);
            }
            client.commit();
            return results;
        });
    }

    @Override
    boolean allowsStaleReads() {
        return true;
    }

    @Override
    Predicate<Operation<Transaction, List<List<Long>>>> missingFrom(Operation<Transaction, List<List<Long>>> read) {
        var keys = read.input().steps().stream().filter(Transaction.Read.class::isInstance).map(Transaction.Step::key)
                .toList();
        return write -> read.outcome() instanceof Outcome.Returned<List<List<Long>>> returned
                && write.input().steps().stream()
                        .anyMatch(step -> step instanceof Transaction.Append append && keys.contains(append.key())
                                && !returned.output().get(keys.indexOf(append.key())).contains(append.value()));
    }

    @Override
    List<Anomaly> check(History<Transaction, List<List<Long>>> history) {
        var anomalies = ListAppendChecker.check(history, level);
        return anomalies.isEmpty() ? LostAppends.find(history, level) : anomalies;
    }
}

package dev.detsim.workload;

import dev.detsim.check.Anomaly;
import dev.detsim.check.BankChecker;
import dev.detsim.check.BankOp;
import dev.detsim.check.History;
import dev.detsim.check.Operation;
import dev.detsim.check.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Transfers money between accounts, and finds a total that changes, negative balances, and a bank that moves no money. See {@link BankChecker}. */
public final class BankWorkload extends Workload<BankWorkload.Client, BankOp, List<Long>> {
    private final int accounts;
    private final long balance;

    /** The operations of the bank. Its accounts are numbered from 0. */
    public interface Client extends WorkloadClient {
        /**
         * Moves money. If the first account has too little, it changes nothing and returns normally.
         *
         * @param from the account that pays
         * @param to another account
         * @param amount from 1 to the initial balance
         * @throws Exception if the outcome is unknown
         */
        void transfer(int from, int to, long amount) throws Exception;

        /**
         * Reads all accounts at once.
         *
         * @return the balance of each account
         * @throws Exception if the outcome is unknown
         */
        List<Long> balances() throws Exception;
    }

    /**
     * Creates the workload.
     *
     * @param accounts the number of accounts, which the test has created
     * @param balance the initial balance of each account
     * @param connector opens a client
     */
    public BankWorkload(int accounts, int balance, Connector<Client> connector) {
        super(connector);
        this.accounts = Options.atLeast(2, accounts, "the number of accounts");
        this.balance = Options.atLeast(1, balance, "the initial balance");
    }

    @Override
    Task<Client, BankOp, List<Long>> next(Turn turn) {
        var random = turn.random();
        if (random.nextInt(3) == 0) {
            return read();
        }
        int from = random.nextInt(accounts);
        int to = (from + 1 + random.nextInt(accounts - 1)) % accounts;
        return transfer(from, to, 1 + random.nextLong(balance)).readBackWith(read());
    }

    /** A retry moves the smallest amount, because a bank may throw if the account has too little. */
    private static Task<Client, BankOp, List<Long>> transfer(int from, int to, long amount) {
        return Task.<Client, BankOp, List<Long>>command(new BankOp.Transfer(from, to, amount), List.of(),
                client -> client.transfer(from, to, amount))
                .writing(List.of("from " + from, "to " + to), later -> transfer(from, to, 1));
    }

    private static Task<Client, BankOp, List<Long>> read() {
        return Task.query(new BankOp.Read(), client -> Values.numbers(client.balances(), "balances()"));
    }

    @Override
    List<Task<Client, BankOp, List<Long>>> finalTasks() {
        return List.of(read());
    }

    /** Most clients are right. Among as many, the balances that have appeared last are the current ones. */
    @Override
    List<String> dissenters(List<Operation<BankOp, List<Long>>> all, List<Operation<BankOp, List<Long>>> reads) {
        var readers = new LinkedHashMap<List<Long>, List<String>>();
        reads.forEach(read -> balancesOf(read).ifPresent(
                balances -> readers.computeIfAbsent(balances, key -> new ArrayList<>()).add(read.client())));
        var seen = all.stream().map(BankWorkload::balancesOf).flatMap(Optional::stream).toList();
        return readers.entrySet().stream()
                .sorted(Comparator.<Map.Entry<List<Long>, List<String>>>comparingInt(each -> each.getValue().size())
                        .thenComparingInt(each -> seen.indexOf(each.getKey())).reversed())
                .skip(1).flatMap(each -> each.getValue().stream()).toList();
    }

    private static Optional<List<Long>> balancesOf(Operation<BankOp, List<Long>> operation) {
        return operation.input() instanceof BankOp.Read
                && operation.outcome() instanceof Outcome.Returned<List<Long>> returned ? Optional.of(returned.output())
                        : Optional.empty();
    }

    @Override
    List<Anomaly> checkEffects(Evidence<Client, BankOp, List<Long>> evidence) throws Exception {
        return evidence.awaitEffects("transfer", Effects::unchangedBalances);
    }

    @Override
    List<Anomaly> check(History<BankOp, List<Long>> history) {
        return BankChecker.check(history, accounts, accounts * balance);
    }
}

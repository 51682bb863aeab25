package dev.detsim.check;

import java.math.BigInteger;
import java.util.List;

/**
 * Checks accounts between which clients transfer money. It finds these anomalies:
 *
 * <ul>
 * <li>{@code wrong total}: the balances of a read do not add up to the initial total
 * <li>{@code negative balance}: a read has an overdrawn account
 * <li>{@code wrong accounts}: a read has too many or too few balances
 * </ul>
 *
 * <p>It does not compare the balances with the transfers, so it allows stale reads, and transfers that are lost or repeated as a whole. The time
 * is linear in the size of the history.
 */
public final class BankChecker {
    /** Maximum number of transfers that an explanation shows. */
    private static final int SHOWN = 3;

    private BankChecker() {
    }

    /**
     * Checks a history. An explanation has the wrong read, and the last transfers that began before its return.
     *
     * @param history the transfers and reads
     * @param accounts the number of accounts
     * @param total the sum of all balances before the first transfer
     * @return at most one anomaly of each kind
     */
    public static List<Anomaly> check(History<BankOp, List<Long>> history, int accounts, long total) {
        return Unobserved.call(() -> find(history, accounts, total));
    }

    private static List<Anomaly> find(History<BankOp, List<Long>> history, int accounts, long total) {
        var anomalies = new Anomalies(history, BankOp.Read.class::isInstance);
        var operations = history.operations();
        for (var read : operations) {
            if (read.input() instanceof BankOp.Read && !read.isOpen()) {
                var sum = read.output().stream().map(BigInteger::valueOf).reduce(BigInteger.ZERO, BigInteger::add);
                long lowest = read.output().stream().mapToLong(Long::longValue).min().orElse(0);
                if (read.output().size() != accounts) {
                    anomalies.add("wrong accounts", List.of(read),
                            () -> "a read has " + read.output().size() + " balances instead of " + accounts);
                } else if (!sum.equals(BigInteger.valueOf(total)) && anomalies.lacks("wrong total")) {
                    anomalies.add("wrong total", withTransfers(read, operations),
                            () -> "the balances add up to " + sum + " instead of " + total);
                }
                if (lowest < 0 && anomalies.lacks("negative balance")) {
                    anomalies.add("negative balance", withTransfers(read, operations),
                            () -> "an account has " + lowest);
                }
            }
        }
        return anomalies.all();
    }

    private static List<Operation<BankOp, List<Long>>> withTransfers(Operation<BankOp, List<Long>> read,
            List<Operation<BankOp, List<Long>>> operations) {
        return read.withLast(SHOWN, operations.stream().filter(each -> each.input() instanceof BankOp.Transfer));
    }
}

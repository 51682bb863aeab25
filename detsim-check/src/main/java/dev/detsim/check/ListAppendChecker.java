package dev.detsim.check;

import java.util.List;

/**
 * Checks the isolation of transactions that append unique numbers to lists and read whole lists. A read reveals the order of all appends
 * that it contains, so the dependencies between the transactions follow from the history alone.
 *
 * <pre>{@code
 * Anomaly.assertNone(ListAppendChecker.check(history, Isolation.SERIALIZABLE));
 * }</pre>
 *
 * <p>Every anomaly that is reported is real. An anomaly among appends that no read has seen can be missed, so read each list at the end. A
 * transaction without an answer counts as committed if a read contains one of its appends, unless the level allows dirty reads.
 * The time is linear in the size of the history.
 *
 * <p>Sources: the anomalies are Adya's (<i>Weak Consistency</i>, MIT 1999). Inferring them from lists is from Kingsbury and Alvaro (<i>Elle</i>,
 * VLDB 2020), and the cycles that snapshot isolation forbids are from Cerone and Gotsman (<i>Analysing Snapshot Isolation</i>, PODC 2016).
 */
public final class ListAppendChecker {

    private ListAppendChecker() {
    }

    /**
     * Checks. Transactions that are still under way count as having no answer.
     *
     * @param history the transactions and the results of their reads
     * @param level what the database promises
     * @return at most one anomaly of each kind; empty if none was found that the level forbids
     * @throws IllegalArgumentException if a number is appended to one list twice, or an output has the wrong number of lists
     */
    public static List<Anomaly> check(History<Transaction, List<List<Long>>> history, Isolation level) {
        return Unobserved.call(() -> find(history, level));
    }

    private static List<Anomaly> find(History<Transaction, List<List<Long>>> history, Isolation level) {
        var anomalies = new Anomalies(history, input -> true);
        var transactions = TransactionNode.of(history);
        var lists = ListVersions.of(transactions, level, anomalies);
        lists.forEach(ListVersions::checkReads);
        lists.forEach(ListVersions::addDependencies);
        CycleSearch.run(transactions, level, anomalies);
        if (level.respectsRealTime() && anomalies.all().isEmpty()) {
            TransactionNode.addRealTimeOrder(transactions);
            CycleSearch.run(transactions, level, anomalies);
        }
        return anomalies.all();
    }
}

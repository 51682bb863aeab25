package dev.detsim.servers.events;

import dev.detsim.servers.common.Event;
import dev.detsim.servers.common.SqlStatement;
import dev.detsim.servers.common.TransactionLog;
import java.util.Locale;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reports the finished statements of one connection, and groups them into transactions. */
final class MySqlSession {
    private final Supplier<TransactionLog> transactions;
    private final Observer observer;
    private @Nullable TransactionLog transaction;

    MySqlSession(Supplier<TransactionLog> transactions, Observer observer) {
        this.transactions = transactions;
        this.observer = observer;
    }

    /** Returns the outcome of a statement's current command, which has no result set. */
    static String outcome(SqlStatement statement, long changedRows) {
        String verb = statement.currentCommand().verb().toUpperCase(Locale.ROOT);
        return verb.matches("INSERT|UPDATE|DELETE|REPLACE") ? verb + " " + changedRows
                : verb.matches("COMMIT|ROLLBACK") ? verb : "OK";
    }

    void submitted(SqlStatement statement) {
        observer.submitted(statement);
        observer.message(statement.sql());
    }

    void finished(SqlStatement statement, boolean isInTransaction) {
        observer.message(statement.result());
        TransactionLog current = transaction == null ? transactions.get() : transaction;
        current.add(statement);
        boolean isRoutine = statement.sql().matches("(?i)|(set|show|begin|start transaction)\\b.*|select @@.*");
        if (!isRoutine || statement.outcome().startsWith("ERROR")) {
            observer.event(new Event(statement.outcome().matches("COMMIT|ROLLBACK") ? "commit" : "statement",
                    statement.toString().strip()));
        }
        transaction = isInTransaction ? current : null;
        if (!isInTransaction) {
            current.end().ifPresent(text -> observer.event(new Event("overlap", text, true)));
        }
    }
}

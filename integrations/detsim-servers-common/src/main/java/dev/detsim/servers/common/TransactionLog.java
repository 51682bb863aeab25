package dev.detsim.servers.common;

import java.util.Optional;

/** Follows the statements of a transaction. */
public interface TransactionLog {
    /** Adds a finished statement. */
    void add(SqlStatement statement);

    /** Notes that the session is outside a transaction again. It may return a hint for the failure report. */
    Optional<String> end();
}

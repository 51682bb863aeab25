package dev.detsim.servers.common;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the pattern behind lost updates, write skew and duplicate work: two overlapping transactions run the same query without a lock, get the
 * same result, and both commit a write. At least one of them writes the table that the query reads. This is a hint for reports, not a check.
 */
public final class Overlaps {
    private static final int KEPT_TRANSACTIONS = 64;
    private static final int KEPT_STATEMENTS = 100;
    private static final int SHOWN_WRITES = 2;

    private final Deque<Transaction> committed = new ArrayDeque<>();
    /** Orders the beginnings, statements and ends of all transactions. */
    private long clock;

    /** A finished statement. */
    private record Line(long time, String session, SqlStatement statement, String text) {
    }

    /** The statements of one transaction. */
    public final class Transaction implements TransactionLog {
        private final String session;
        private final long began = ++clock;
        private final List<Line> lines = new ArrayList<>();
        private String lastOutcome = "";
        private long ended;

        private Transaction(String session) {
            this.session = session;
        }

        @Override
        public void add(SqlStatement statement) {
            lastOutcome = statement.outcome();
            if (lines.size() < KEPT_STATEMENTS || lastOutcome.equals("COMMIT")) {
                lines.add(new Line(++clock, session, statement, statement.toString()));
            }
        }

        /** Ends the transaction. If it completes the pattern, returns the interleaved statements. */
        @Override
        public Optional<String> end() {
            return Overlaps.this.end(this);
        }

        private Stream<Line> writes() {
            return lines.stream().filter(line -> !line.statement.writtenTables().isEmpty());
        }

        /** Returns the query with this text, the first writes and the commit. */
        private Stream<Line> shown(String query) {
            return Stream
                    .of(lines.stream().filter(line -> line.text.equals(query)).limit(1), writes().limit(SHOWN_WRITES),
                            lines.stream().filter(line -> line.statement.outcome().equals("COMMIT")).limit(1))
                    .flatMap(some -> some).distinct();
        }
    }

    /** Creates the record of one server. */
    public Overlaps() {
    }

    /** Begins a transaction of the session with this name. */
    public Transaction begin(String session) {
        return new Transaction(session);
    }

    private Optional<String> end(Transaction last) {
        if (last.lastOutcome.matches("(?s)ROLLBACK|ERROR.*") || last.writes().findAny().isEmpty()) {
            return Optional.empty();
        }
        last.ended = ++clock;
        var found = committed.stream().filter(other -> other.ended > last.began)
                .flatMap(other -> sharedQuery(other, last).map(query -> describe(other, last, query)).stream())
                .findFirst();
        committed.addFirst(last);
        if (committed.size() > KEPT_TRANSACTIONS) {
            committed.removeLast();
        }
        return found;
    }

    private static Optional<String> sharedQuery(Transaction one, Transaction other) {
        List<String> tables =
                Stream.concat(one.writes(), other.writes()).flatMap(line -> line.statement.writtenTables().stream())
                        .distinct().toList();
        return one.lines.stream().filter(line -> other.lines.stream().anyMatch(same -> same.text.equals(line.text)))
                .filter(line -> tables.stream().anyMatch(line.statement::readsWithoutLock)).map(Line::text).findFirst();
    }

    private static String describe(Transaction one, Transaction other, String query) {
        return Stream.concat(one.shown(query), other.shown(query)).sorted(Comparator.comparingLong(Line::time))
                .map(line -> "  " + line.session + ": " + line.text)
                .collect(Collectors.joining("\n",
                        "two overlapping transactions read the same data, and both committed a write:\n", ""));
    }
}

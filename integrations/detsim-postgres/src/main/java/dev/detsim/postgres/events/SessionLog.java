package dev.detsim.postgres.events;

import static java.util.Objects.requireNonNull;

import dev.detsim.core.sql.ParsedSql;
import dev.detsim.core.sql.SqlDialect;
import dev.detsim.postgres.events.Messages.Message;
import dev.detsim.servers.common.Event;
import dev.detsim.servers.common.Overlaps;
import dev.detsim.servers.common.SqlEffects;
import dev.detsim.servers.common.SqlValue;
import dev.detsim.servers.common.TransactionLog;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Follows the messages of one connection, and describes its statements, lock waits and commits. */
public final class SessionLog {
    /** The codes of SSLRequest and GSSENCRequest. The server refuses each with a single byte. */
    private static final Set<Integer> ENCRYPTION_REQUESTS = Set.of(80877103, 80877104);
    private static final int[] NONE = {};

    private final Supplier<TransactionLog> transactions;
    private final Optional<SqlEffects> effects;
    private final Messages fromClient = new Messages();
    private final Messages fromServer = new Messages();
    // These maps are never iterated.
    private final Map<String, ParsedSql> sourcesByName = new HashMap<>();
    private final Map<String, int[]> parameterTypesByName = new HashMap<>();
    private final Map<String, int[]> columnTypesBySource = new HashMap<>();
    private final Map<String, List<String>> columnNamesBySource = new HashMap<>();
    private final Map<String, Statement> portals = new HashMap<>();
    private final Deque<Request> pending = new ArrayDeque<>();
    private final List<Event> events = new ArrayList<>();
    private @Nullable TransactionLog transaction;
    private @Nullable Statement waiting;
    private ParsedSql lastParsed = ParsedSql.EMPTY;
    private int unansweredEncryptionRequests;
    private boolean hasStarted;
    private boolean isBroken;

    /**
     * A request that the server has not finished.
     *
     * @param statement null for a Sync message
     * @param endsBatch whether the server answers it with ReadyForQuery, as it does for Sync and for a simple query
     */
    private record Request(@Nullable Statement statement, boolean endsBatch) {
    }

    /** Creates the log of the session with this name. */
    public SessionLog(String session, Overlaps overlaps) {
        transactions = () -> overlaps.begin(session);
        effects = Optional.empty();
    }

    SessionLog(SqlEffects writes) {
        transactions = () -> writes;
        effects = Optional.of(writes);
    }

    /** Returns whether a message could not be decoded. */
    boolean isBroken() {
        return isBroken;
    }

    /** Returns the events of a step in which the backend got {@code input}, sent {@code output}, and then perhaps waited for a lock. */
    public List<Event> step(byte[] input, byte[] output, String awaitedLock) {
        events.clear();
        try {
            if (!isBroken) {
                readClient(input);
                readServer(output);
                noteWait(awaitedLock);
            }
        } catch (RuntimeException malformed) {
            isBroken = true;
            events.add(new Event("statement",
                    "has a message that cannot be decoded, so its later statements are not shown"));
        }
        return List.copyOf(events);
    }

    /** Returns the event of a statement that a fault makes slow. */
    public List<Event> delayed(Duration delay) {
        List<Statement> candidates = unfinished();
        return List.of(new Event("slow statement", "takes " + delay.toMillis() + " ms longer"
                + (isBroken || candidates.isEmpty() ? "" : " in " + describe(candidates))));
    }

    private void readClient(byte[] input) {
        fromClient.add(input);
        for (Message message = fromClient.next(hasStarted); message != null; message = fromClient.next(hasStarted)) {
            if (hasStarted) {
                onRequest(message);
            } else if (ENCRYPTION_REQUESTS.contains(message.body().getInt())) {
                unansweredEncryptionRequests++;
            } else {
                hasStarted = true;
            }
        }
    }

    private void onRequest(Message message) {
        switch (message.type()) {
            case 'Q' ->
                submit(new Request(new Statement(new ParsedSql(message.string(), SqlDialect.POSTGRESQL)), true));
            case 'P' -> parse(message);
            case 'B' -> bind(message);
            case 'E' ->
                submit(new Request(portals.getOrDefault(message.string(), new Statement(ParsedSql.EMPTY)), false));
            case 'S' -> pending.add(new Request(null, true));
            case 'F' -> {
                effects.ifPresent(writes -> writes.submittedUnknown("a function call, as for a large object"));
                pending.add(new Request(null, true));
            }
            default -> {
                // Passwords, COPY data and requests for descriptions are not shown.
            }
        }
    }

    private void parse(Message message) {
        String name = message.string();
        lastParsed = new ParsedSql(message.string(), SqlDialect.POSTGRESQL);
        int[] types = new int[message.count()];
        message.body().asIntBuffer().get(types);
        sourcesByName.put(name, lastParsed);
        parameterTypesByName.put(name, types);
    }

    private void bind(Message message) {
        String portal = message.string();
        String name = message.string();
        List<SqlValue> parameters =
                Values.read(message, message.formats(), parameterTypesByName.getOrDefault(name, NONE));
        portals.put(portal,
                new Statement(sourcesByName.getOrDefault(name, ParsedSql.EMPTY), parameters, message.formats()));
    }

    private void submit(Request request) {
        pending.add(request);
        effects.ifPresent(writes -> writes.submitted(requireNonNull(request.statement)));
        if (transaction == null) {
            transaction = transactions.get();
        }
    }

    private void readServer(byte[] output) {
        fromServer.add(output);
        while (unansweredEncryptionRequests > 0 && fromServer.skipByte()) {
            unansweredEncryptionRequests--;
        }
        for (Message message = fromServer.next(true); message != null; message = fromServer.next(true)) {
            Statement current = pending.isEmpty() ? null : pending.getFirst().statement;
            if (message.type() == 'E') {
                fail(current == null ? new Statement(pending.isEmpty() ? ParsedSql.EMPTY : lastParsed) : current,
                        message);
            } else if (message.type() == 'Z') {
                ready(message.body().get() == 'I');
            } else if (current != null) {
                onResult(current, message);
            }
        }
    }

    private void onResult(Statement current, Message message) {
        if (message.type() == 'T') {
            var names = new ArrayList<String>();
            columnTypesBySource.put(current.parsed.source(), columnTypes(message, names));
            columnNamesBySource.put(current.parsed.source(), names);
        } else if (message.type() == 'D' && current.countRow()) {
            current.firstRow(Values.read(message, current.resultFormats,
                    columnTypesBySource.getOrDefault(current.parsed.source(), NONE)),
                    columnNamesBySource.getOrDefault(current.parsed.source(), List.of()));
        } else if ("CIs".indexOf(message.type()) >= 0) { // complete, empty or suspended
            current.completed(message.type() == 'C' ? message.string() : "", false);
            if (!pending.getFirst().endsBatch) {
                pending.removeFirst();
                finish(current);
            }
        }
    }

    private static int[] columnTypes(Message description, List<String> names) {
        int[] types = new int[description.count()];
        for (int i = 0; i < types.length; i++) {
            names.add(description.string());
            var column = description.body();
            types[i] = column.getInt(column.position() + 6); // after the table's ID and the column's number
            column.position(column.position() + 18);
        }
        return types;
    }

    /** After an error, the server skips the rest of the batch. */
    private void fail(Statement current, Message error) {
        var fields = new HashMap<Character, String>();
        for (byte field = error.body().get(); field != 0; field = error.body().get()) {
            fields.put((char) field, error.string());
        }
        current.failed(String.valueOf(fields.get('C')), String.valueOf(fields.get('M')));
        while (!pending.isEmpty() && !pending.getFirst().endsBatch) {
            pending.removeFirst();
        }
        if (pending.isEmpty() || pending.getFirst().statement != current) {
            finish(current);
        }
    }

    private void ready(boolean isOutsideTransaction) {
        Request last = pending.pollFirst();
        if (last != null && last.statement != null) {
            finish(last.statement);
        }
        if (isOutsideTransaction && transaction != null) {
            transaction.end().ifPresent(text -> events.add(new Event("overlap", text, true)));
            transaction = pending.isEmpty() ? null : transactions.get();
        }
    }

    private void finish(Statement statement) {
        if (transaction != null) {
            transaction.add(statement);
        }
        if (!statement.outcome().matches("BEGIN|SET|SHOW") && !statement.toString().isEmpty()) {
            events.add(new Event(statement.outcome().matches("COMMIT|ROLLBACK") ? "commit" : "statement",
                    statement.toString().strip()));
        }
    }

    private void noteWait(String lock) {
        List<Statement> candidates = unfinished();
        if (!lock.isEmpty() && !candidates.isEmpty() && candidates.get(0) != waiting) {
            waiting = candidates.get(0);
            events.add(new Event("lock wait", "waits for a lock (" + lock + ") in " + describe(candidates)));
        }
    }

    /** The server sends its results only at the end of a batch, so the exact statement is known only if the batch has just one. */
    private static String describe(List<Statement> candidates) {
        return candidates.get(0).sql() + (candidates.size() > 1 ? " or a later statement of its batch" : "");
    }

    private List<Statement> unfinished() {
        var candidates = new ArrayList<Statement>();
        for (Request request : pending) {
            if (request.statement != null && !request.statement.sql().equalsIgnoreCase("BEGIN")) {
                candidates.add(request.statement);
            }
        }
        return candidates;
    }
}

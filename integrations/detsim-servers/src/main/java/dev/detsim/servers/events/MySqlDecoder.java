package dev.detsim.servers.events;

import static java.util.Objects.requireNonNull;

import dev.detsim.core.effect.ByteQueue;
import dev.detsim.core.sql.ParsedSql;
import dev.detsim.core.sql.SqlDialect;
import dev.detsim.servers.common.SqlStatement;
import dev.detsim.servers.common.SqlValue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Follows the client/server protocol of MySQL and MariaDB: the login, text queries and prepared statements. */
final class MySqlDecoder implements SessionDecoder {
    private static final int PROTOCOL_VERSION = 10;
    private static final long COMPRESSION = 1L << 5 | 1L << 26;
    private static final long TLS = 1L << 11;
    private static final long NO_EOF = 1L << 24;
    private static final long QUERY_ATTRIBUTES = 1L << 27;
    /** MariaDB's own capabilities are at this offset of the login, and count as the upper 32 bits. */
    private static final int MARIADB_CAPABILITIES = 28;
    private static final long CACHED_COLUMNS = 1L << 36;

    private static final int IN_TRANSACTION = 1;
    private static final int MORE_RESULTS = 8;
    private static final int NO_BACKSLASH_ESCAPES = 512;
    private static final int DEADLOCK = 1213;
    private static final int PROGRESS_REPORT = 0xffff;

    private static final int QUIT = 1;
    private static final int INIT_DB = 2;
    private static final int QUERY = 3;
    private static final int PING = 14;
    private static final int PREPARE = 22;
    private static final int EXECUTE = 23;
    private static final int LONG_DATA = 24;
    private static final int CLOSE = 25;
    private static final int RESET = 26;
    private static final int SET_OPTION = 27;
    private static final int RESET_CONNECTION = 31;
    private static final int BULK_EXECUTE = 250;
    /** MariaDB's ID for the statement that was prepared last. */
    private static final int LAST_PREPARED = -1;

    private final MySqlSession session;
    private final ByteQueue requests = new ByteQueue();
    private final ByteQueue replies = new ByteQueue();
    private final Deque<Request> pending = new ArrayDeque<>();
    private final Map<Integer, MySqlPrepared> prepared = new TreeMap<>();
    /** The handlers of the server's next packets. If there is none, a packet begins a result. */
    private final Deque<Consumer<MySqlPacket>> expected = new ArrayDeque<>();
    private long capabilities;
    private SqlDialect dialect = SqlDialect.MYSQL;
    private boolean isLoggedIn;
    private boolean isInTransaction;

    private record Request(int command, MySqlPrepared source, SqlStatement statement) {
    }

    MySqlDecoder(MySqlSession session) {
        this.session = session;
    }

    static boolean isGreeting(byte[] first) {
        return first.length > 4 && first[2] == 0 && first[3] == 0 && first[4] == PROTOCOL_VERSION;
    }

    private boolean has(long capability) {
        return (capabilities & capability) != 0;
    }

    @Override
    public void fromClient(byte[] bytes) {
        requests.add(bytes);
        for (var packet = MySqlPacket.poll(requests); packet != null; packet = MySqlPacket.poll(requests)) {
            if (isLoggedIn) {
                onCommand((int) packet.fixed(1), packet);
            } else if (capabilities == 0) {
                onLogin(packet);
            }
        }
    }

    private void onLogin(MySqlPacket packet) {
        capabilities = packet.fixed(4) | (long) packet.in().getInt(MARIADB_CAPABILITIES) << Integer.SIZE;
        if (has(TLS | COMPRESSION)) {
            throw new UnsupportedOperationException(has(TLS)
                    ? "it uses TLS. To see its statements, add sslMode=DISABLED to the JDBC URL" : "it is compressed");
        }
        submit(PING, new MySqlPrepared(ParsedSql.EMPTY), List.of());
    }

    private void onCommand(int command, MySqlPacket packet) {
        switch (command) {
            case QUERY -> {
                if (has(QUERY_ATTRIBUTES)) {
                    int count = (int) packet.number();
                    new MySqlPrepared(ParsedSql.EMPTY).readValues(packet.skip(1), count, true);
                }
                submit(command, parse(packet.rest()), List.of());
            }
            case PREPARE -> {
                var source = parse(packet.rest());
                prepared.put(LAST_PREPARED, source);
                submit(command, source, List.of());
            }
            case EXECUTE -> onExecute(preparedOf(packet), packet);
            case BULK_EXECUTE -> {
                MySqlPrepared source = preparedOf(packet);
                submit(command, source, source.readBulk(packet));
            }
            case LONG_DATA -> preparedOf(packet).readStreamed(packet);
            case CLOSE -> prepared.remove(packet.in().getInt());
            case INIT_DB, PING, RESET, SET_OPTION -> submit(command, new MySqlPrepared(ParsedSql.EMPTY), List.of());
            case RESET_CONNECTION -> submit(command, parse(isInTransaction ? "ROLLBACK" : ""), List.of());
            case QUIT -> prepared.clear();
            default -> throw new UnsupportedOperationException("it uses the command " + command);
        }
    }

    private MySqlPrepared parse(String source) {
        return new MySqlPrepared(new ParsedSql(source, dialect));
    }

    private MySqlPrepared preparedOf(MySqlPacket packet) {
        return requireNonNull(prepared.get(packet.in().getInt()));
    }

    private void onExecute(MySqlPrepared source, MySqlPacket packet) {
        if ((packet.peek() & 1) != 0) {
            throw new UnsupportedOperationException("it uses a cursor");
        }
        boolean hasCount = packet.skip(5).in().hasRemaining() && has(QUERY_ATTRIBUTES);
        submit(EXECUTE, source,
                source.readValues(packet, hasCount ? (int) packet.number() : source.parameterCount, hasCount));
    }

    private void submit(int command, MySqlPrepared source, List<SqlValue> parameters) {
        pending.add(new Request(command, source, source.with(parameters)));
        session.submitted(pending.getLast().statement);
    }

    @Override
    public void fromServer(byte[] bytes) {
        replies.add(bytes);
        for (var packet = MySqlPacket.poll(replies); packet != null; packet = MySqlPacket.poll(replies)) {
            if (packet.peek() == MySqlPacket.ERROR) {
                onError(packet.skip(1));
            } else if (!expected.isEmpty()) {
                expected.removeFirst().accept(packet);
            } else if (isLoggedIn || packet.peek() == MySqlPacket.OK) {
                isLoggedIn = true;
                onResult(pending.getFirst(), packet);
            }
        }
    }

    private void onError(MySqlPacket packet) {
        long code = packet.fixed(2);
        if (code != PROGRESS_REPORT) {
            SqlStatement statement =
                    pending.isEmpty() ? new SqlStatement(ParsedSql.EMPTY, List.of()) : pending.removeFirst().statement;
            statement.failed(Long.toString(code), packet.rest().replaceFirst("^#.{5}", "").replaceAll("\\s+", " "));
            expected.clear();
            isInTransaction &= code != DEADLOCK;
            session.finished(statement, isInTransaction);
        }
    }

    private void onResult(Request request, MySqlPacket packet) {
        if (request.command == PREPARE) {
            prepared.put(packet.skip(1).in().getInt(), pending.removeFirst().source);
            int columns = (int) packet.fixed(2);
            request.source.parameterCount = (int) packet.fixed(2);
            expectDefinitions(request.source.parameterCount, new ArrayList<>(), new ArrayList<>());
            expectDefinitions(columns, request.source.columnTypes, request.source.columnNames);
        } else if (packet.peek() == MySqlPacket.OK || packet.peek() == MySqlPacket.EOF) {
            onEnd(request, packet, false);
        } else if (packet.peek() == MySqlPacket.NULL) {
            throw new UnsupportedOperationException("it uploads a file");
        } else {
            int columns = (char) packet.number();
            if (!has(CACHED_COLUMNS) || packet.fixed(1) == 1) {
                expectDefinitions(columns, request.source.columnTypes, request.source.columnNames);
            } else if (!has(NO_EOF)) {
                expected.add(MySqlPacket::rest);
            }
            expected.add(this::onRow);
        }
    }

    /** A definition ends with the type, two bytes of flags, and three more bytes. The flag 32 means "unsigned". */
    private void expectDefinitions(int count, List<Integer> types, List<String> names) {
        types.clear();
        names.clear();
        for (int i = 0; i < count; i++) {
            expected.add(packet -> {
                names.add(packet.columnName());
                types.add((int) packet.skip(packet.in().remaining() - 6).fixed(1)
                        | ((packet.peek() & 32) == 0 ? 0 : MySqlPacket.UNSIGNED));
            });
        }
        if (count > 0 && !has(NO_EOF)) {
            expected.add(MySqlPacket::rest);
        }
    }

    private void onRow(MySqlPacket packet) {
        Request request = pending.getFirst();
        if (packet.peek() == MySqlPacket.EOF) {
            onEnd(request, packet, true);
            return;
        }
        if (request.statement.countRow()) {
            request.statement.firstRow(request.source.readRow(packet, request.command != QUERY),
                    request.source.columnNames);
        }
        expected.add(this::onRow);
    }

    private void onEnd(Request request, MySqlPacket packet, boolean hasResultSet) {
        long changedRows = 0;
        if (packet.fixed(1) == MySqlPacket.EOF && !has(NO_EOF)) {
            packet.skip(2); // warnings
        } else {
            changedRows = packet.number();
            packet.number(); // the generated ID
        }
        long status = packet.fixed(2);
        isInTransaction = (status & IN_TRANSACTION) != 0;
        dialect = (status & NO_BACKSLASH_ESCAPES) == 0 ? SqlDialect.MYSQL : SqlDialect.MYSQL_WITHOUT_ESCAPES;
        request.statement.completed(
                hasResultSet ? SqlStatement.NO_ROWS : MySqlSession.outcome(request.statement, changedRows),
                !isInTransaction);
        if ((status & MORE_RESULTS) == 0) {
            session.finished(pending.removeFirst().statement, isInTransaction);
        }
    }

    @Override
    public Optional<?> unanswered() {
        return Optional.ofNullable(pending.peekFirst()).map(Request::statement)
                .filter(statement -> !statement.sql().isEmpty());
    }
}

package dev.detsim.core.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Parses one command. A command that is neither a write nor known to change no row is not understood. */
final class CommandParser {
    static final Set<String> QUERIES = Set.of("select", "values", "table");
    /** The commands that control a session, a transaction or a cursor, or that describe or maintain the schema. */
    private static final Set<String> WITHOUT_ROWS = Set.of("begin", "start", "commit", "end", "rollback", "abort",
            "savepoint", "release", "prepare", "xa", "lock", "unlock", "reset", "discard", "deallocate", "use",
            "listen",
            "unlisten", "fetch", "move", "close", "show", "describe", "desc", "alter", "comment", "grant", "revoke",
            "vacuum", "reindex", "checkpoint", "flush");
    /** The commands whose second word is a name or a keyword, and never a value. */
    private static final Set<String> WITH_NAME =
            Set.of("call", "execute", "copy", "truncate", "drop", "load", "notify");

    private final List<SqlWrite> writes = new ArrayList<>();
    private final List<String> unknown = new ArrayList<>();

    /** A statement in a {@code WITH} clause. */
    private record CommonTable(String name, Tokens body) {
    }

    private CommandParser() {
    }

    static SqlCommand parse(String source, Tokens command, SqlDialect dialect) {
        var parser = new CommandParser();
        var common = new ArrayList<CommonTable>();
        Tokens main = afterWith(command, common);
        if (command.get(command.size() - 1).type() == SqlToken.Type.UNCLOSED) {
            parser.unknown.add(verbOf(main));
        } else {
            String counted = common.isEmpty() ? "" : tablePassedOn(main);
            common.forEach(table -> parser.read(afterWith(table.body, new ArrayList<>()), table.name.equals(counted)));
            parser.read(main, true);
        }
        String text = source.substring(command.get(0).start(), command.get(command.size() - 1).end());
        return new SqlCommand(text, verbOf(main), List.copyOf(parser.writes),
                parser.unknown.stream().distinct().toList(),
                TransactionControl.of(main, dialect));
    }

    private static String verbOf(Tokens statement) {
        SqlToken first = statement.get(statement.skip(0, Set.of("(")));
        return first.type() == SqlToken.Type.WORD ? first.text() : "";
    }

    /** Collects the tables of a {@code WITH} clause, and returns the statement after it. */
    private static Tokens afterWith(Tokens command, List<CommonTable> tables) {
        int at = command.skip(0, Set.of("("));
        if (!command.get(at).is("with")) {
            return command;
        }
        do {
            int name = command.skip(at + 1, Set.of("recursive"));
            int body = command.skip(name + command.from(name).find("as") + 1, Set.of("not", "materialized"));
            tables.add(new CommonTable(command.get(name).text(), command.inside(body)));
            at = command.after(body);
        } while (command.get(at).is(","));
        return command.from(at);
    }

    /** Returns the table for each of whose rows a statement returns or inserts exactly one row; empty if there is none. */
    private static String tablePassedOn(Tokens statement) {
        Tokens query = statement.from(statement.find("select"));
        int from = query.find("from");
        var source = TableReference.at(query, from + 1);
        Tokens rest = query.from(source.end());
        boolean keepsEachRow = !query.slice(0, from).has("(", "distinct")
                && (rest.size() == 0 || (rest.get(0).is("order") && !rest.has("limit", "offset", "fetch", "on")));
        return keepsEachRow ? source.name() : "";
    }

    private void read(Tokens statement, boolean isCounted) {
        String verb = verbOf(statement);
        if (statement.get(0).isIn(Writes.VERBS)) {
            Writes.parse(statement, isCounted).ifPresentOrElse(writes::add, () -> unknown.add(verb));
        } else if (!changesNoRow(verb, statement)) {
            boolean hasName = WITH_NAME.contains(verb) && !statement.get(1).is("immediate");
            unknown.add((verb + " " + (hasName ? statement.name(statement.skip(1, Set.of("table"))) : "")).strip());
        } else if (QUERIES.contains(verb) || verb.equals("set") || verb.equals("declare")) {
            Functions.firstUnknownIn(statement).ifPresent(function -> unknown.add(verb + " " + function));
        }
    }

    private static boolean changesNoRow(String verb, Tokens statement) {
        return switch (verb) {
            case "select" -> !statement.has("into") || statement.get(statement.find("into") + 1).is("@");
            case "values", "table", "declare" -> true;
            case "set" -> !statement.get(1).is("statement"); // MariaDB's prefix of any other statement
            case "begin" -> !statement.has("atomic");
            case "create" ->
                !statement.slice(0, statement.find("as", "(")).has("table") || !statement.has("select", "as");
            case "copy" -> statement.has("to") && !hasWrite(statement);
            case "explain" -> statement.stream().noneMatch(token -> token.is("analyze")) || !hasWrite(statement);
            case "analyze" -> !hasWrite(statement);
            default -> WITHOUT_ROWS.contains(verb);
        };
    }

    private static boolean hasWrite(Tokens statement) {
        return statement.stream().anyMatch(token -> token.isIn(Writes.VERBS));
    }
}

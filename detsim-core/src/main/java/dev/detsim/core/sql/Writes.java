package dev.detsim.core.sql;

import dev.detsim.core.sql.SqlWrite.Repeat;
import java.util.Optional;
import java.util.Set;

/** Parses {@code INSERT}, {@code REPLACE}, {@code UPDATE}, {@code DELETE} and {@code MERGE}. */
final class Writes {
    static final Set<String> VERBS = Set.of("insert", "replace", "update", "delete", "merge");

    private Writes() {
    }

    /** Returns the write of a statement that begins with one of the verbs; empty unless it has exactly one target. */
    static Optional<SqlWrite> parse(Tokens statement, boolean isCounted) {
        String verb = statement.get(0).text();
        int start = statement.skip(1, TableReference.MODIFIERS);
        var target = switch (verb) {
            case "update" -> updated(statement, start);
            case "delete" -> deleted(statement, start);
            default -> Optional.of(TableReference.at(statement, statement.skip(start, Set.of("into"))));
        };
        String action = verb + (verb.equals("update") ? "" : verb.equals("delete") ? " from" : " into");
        return target.filter(table -> !table.name().isEmpty())
                .map(table -> new SqlWrite(action, table.name(), repeatOf(statement, table), isCounted));
    }

    /** MySQL can update all tables of a join. */
    private static Optional<TableReference> updated(Tokens statement, int start) {
        return Optional.of(TableReference.at(statement, start))
                .filter(_ -> !statement.slice(0, statement.find("set")).has(",", "join", "straight_join"));
    }

    /** MySQL can name its targets by their aliases, as in {@code DELETE o FROM orders o} or {@code DELETE FROM o USING orders o}. */
    private static Optional<TableReference> deleted(Tokens statement, int start) {
        boolean beginsWithFrom = statement.get(start).is("from");
        var named = TableReference.at(statement, beginsWithFrom ? start + 1 : start);
        Tokens rest = statement.from(named.end());
        if (rest.get(0).is(",") || (!beginsWithFrom && !rest.get(0).is("from"))) {
            return Optional.empty();
        }
        var first = TableReference.at(rest, 1);
        if (rest.get(0).is("using") && first.alias().equals(named.name())) {
            return Optional.of(first);
        }
        return beginsWithFrom ? Optional.of(named)
                : TableReference.allIn(rest).stream()
                        .filter(table -> table.alias().equals(named.name()) || table.name().equals(named.name()))
                        .findFirst();
    }

    private static Repeat repeatOf(Tokens statement, TableReference table) {
        boolean isInsert = statement.get(0).is("insert");
        int[] lists = statement.outerPositions().filter(at -> beginsAssignments(statement, at, isInsert)).toArray();
        if (lists.length == 0) {
            return isInsert ? Repeat.HARMFUL : Repeat.HARMLESS;
        }
        var assignments = Assignments.of(statement, table);
        Repeat repeat = Repeat.HARMLESS;
        for (int i = 0; i < lists.length; i++) {
            int end = i + 1 < lists.length ? lists[i + 1] : statement.size();
            repeat = repeat.or(assignments.repeatOf(statement.slice(lists[i] + 1, end)));
        }
        return repeat;
    }

    /** In MySQL's {@code INSERT … SET}, the assignments only give the values of a new row. */
    private static boolean beginsAssignments(Tokens statement, int at, boolean isInsert) {
        if (statement.get(at).is("set")) {
            return !isInsert || statement.get(at - 1).is("update");
        }
        return statement.get(at).is("update") && statement.get(at - 1).is("key")
                && statement.get(at - 2).is("duplicate");
    }
}

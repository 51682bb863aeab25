package dev.detsim.core.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A table in a statement.
 *
 * @param alias the name by which the statement qualifies its columns
 * @param end   the position after it
 */
record TableReference(String name, String alias, int end) {
    /** The keywords between a verb and its table. */
    static final Set<String> MODIFIERS =
            Set.of("only", "low_priority", "high_priority", "delayed", "quick", "ignore", "lateral");
    /** The keywords that can follow a table, and so are no alias. */
    private static final Set<String> CLAUSES = Set.of("set", "where", "using", "on", "join", "inner", "left", "right",
            "full", "cross", "natural", "straight_join", "values", "value", "select", "default", "returning", "order",
            "group", "having", "limit", "for", "union", "from", "partition", "with", "overriding");
    /** The functions in which {@code FROM} separates arguments. */
    private static final Set<String> WITH_FROM = Set.of("extract", "substring", "trim", "overlay");
    /** The keywords after which {@code UPDATE} or {@code FROM} names no table. */
    private static final Set<String> OTHER_USES = Set.of("for", "do", "key", "then", "on", "distinct");
    private static final Set<String> BEFORE_TABLE = Set.of("from", "join", "into", "update");

    /** Reads the table at a position. Its name is empty if there is none. */
    static TableReference at(Tokens tokens, int position) {
        int start = tokens.skip(position, MODIFIERS);
        int end = tokens.afterName(start);
        int alias = tokens.get(end).is("as") ? end + 1 : end;
        boolean hasAlias = end > start && tokens.get(alias).isName() && !tokens.get(alias).isIn(CLAUSES);
        return new TableReference(tokens.name(start), tokens.get(hasAlias ? alias : end - 1).text(),
                hasAlias ? alias + 1 : end);
    }

    /** Returns the tables at any depth. */
    static List<TableReference> allIn(Tokens tokens) {
        var tables = new ArrayList<TableReference>();
        for (int at = 0; at < tokens.size(); at++) {
            if (tokens.get(at).isIn(WITH_FROM) && tokens.get(at + 1).is("(")) {
                at = tokens.after(at + 1) - 1;
            } else if (tokens.get(at).isIn(BEFORE_TABLE) && !tokens.get(at - 1).isIn(OTHER_USES)) {
                do {
                    tables.add(at(tokens, at + 1));
                    at = tables.getLast().end;
                } while (tokens.get(at).is(","));
                at--;
            }
        }
        return tables.stream().filter(table -> !table.name.isEmpty()).toList();
    }

    /** Returns the name without its schema. */
    String simpleName() {
        return name.substring(name.lastIndexOf('.') + 1);
    }
}

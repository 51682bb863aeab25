package dev.detsim.core.sql;

import dev.detsim.core.sql.SqlWrite.Repeat;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Decides what a repeat of a statement's assignments does. Only their expressions and types count, and never the name of a column.
 *
 * @param inserted the types of the row that an upsert proposes, by column
 */
record Assignments(TableReference table, Map<String, ValueType> inserted) {
    private static final Set<String> CLAUSES = Set.of("where", "from", "returning", "order", "limit", "when");

    /** Returns the judge for a statement that writes to a table. */
    static Assignments of(Tokens statement, TableReference table) {
        Map<String, ValueType> inserted = new HashMap<>(); // never iterated
        List<Tokens> columns = statement.inside(table.end()).split(",");
        List<Tokens> values = statement.inside(statement.find("values") + 1).split(",");
        for (int i = 0; i < Math.min(columns.size(), values.size()); i++) {
            inserted.put(columns.get(i).get(0).text(), new Expression(values.get(i), Set.of(), table, Map.of()).type());
        }
        return new Assignments(table, inserted);
    }

    /** Returns the worst repeat of the assignments with which some tokens begin. */
    Repeat repeatOf(Tokens list) {
        int end = endOf(list);
        List<Tokens> assignments = list.slice(0, end).split(",");
        Set<String> guards = assignments.size() > 1 ? comparedIn(list.from(end)) : Set.of();
        return assignments.stream().map(assignment -> {
            int equals = assignment.find("=");
            Set<String> columns = assignment.slice(0, equals).stream().filter(SqlToken::isName).map(SqlToken::text)
                    .collect(Collectors.toSet());
            Tokens value = assignment.from(equals + 1);
            return guards.contains(assignment.get(equals - 1).text()) && isSuccessor(value, columns) ? Repeat.HARMLESS
                    : new Expression(value, columns, table, inserted).repeat();
        }).reduce(Repeat.HARMLESS, Repeat::or);
    }

    private static int endOf(Tokens list) {
        int openCases = 0;
        for (int at = 0; at < list.size(); at = list.after(at)) {
            openCases += list.get(at).is("case") ? 1 : openCases > 0 && list.get(at).is("end") ? -1 : 0;
            if (openCases == 0 && list.get(at).isIn(CLAUSES) && !list.get(at - 1).is("distinct")) {
                return at;
            }
        }
        return list.size();
    }

    /**
     * Returns the names that a {@code WHERE} clause requires to have one value. Such a column that counts up beside other assignments is an
     * optimistic lock. A retry that reads it again advances it twice, which does no harm if the other assignments do none.
     */
    private static Set<String> comparedIn(Tokens clauses) {
        Tokens condition = clauses.from(clauses.find("where"));
        return condition.stream().anyMatch(token -> token.is("or")) ? Set.of()
                : IntStream.range(0, condition.size())
                        .filter(at -> condition.get(at).isName() && condition.get(at + 1).is("="))
                        .mapToObj(at -> condition.get(at).text()).collect(Collectors.toSet());
    }

    /** Returns whether a value is the column plus one, with or without brackets. */
    private boolean isSuccessor(Tokens value, Set<String> columns) {
        Tokens sum = value.get(0).is("(") && value.after(0) == value.size() ? value.inside(0) : value;
        int plus = sum.afterName(0);
        return Expression.isColumn(sum, plus - 1, columns, table) && sum.get(plus).is("+")
                && sum.get(plus + 1).text().equals("1") && sum.size() == plus + 2;
    }
}

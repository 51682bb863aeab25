package dev.detsim.core.sql;

import dev.detsim.core.sql.SqlWrite.Repeat;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Set;

/** The right side of an assignment. It decides whether that computes a column from its own old value, as {@code stock - 1} does. */
final class Expression {
    /** The functions that are another spelling of an arithmetic operator. */
    private static final Set<String> ADDITIONS = Set.of("date_add", "date_sub", "adddate", "subdate", "timestampadd");
    private static final Set<String> APPENDS = Set.of("concat", "concat_ws", "array_append", "array_prepend",
            "array_cat", "json_array_append", "json_array_insert");
    /** The syntax and the functions with which an append can avoid a duplicate. */
    private static final Set<String> SEARCHES = Set.of("any", "all", "@>", "<@", "?", "like", "ilike", "position",
            "strpos", "locate", "instr", "find_in_set", "array_position", "array_remove", "json_contains");
    /** The syntax and the functions whose result is one of their arguments. */
    private static final Set<String> SELECTIONS = Set.of("", "coalesce", "ifnull", "nullif", "if", "greatest", "least",
            "cast", "row", "select", "when", "then", "else", "case", "and", "or", "in", "not");
    /** The tokens that end an operand. */
    private static final Set<String> SEPARATORS =
            Set.of(",", "when", "then", "else", "and", "or", "=", "<", ">", "is");

    private final Tokens value;
    private final Set<String> columns;
    private final TableReference table;
    private final Map<String, ValueType> inserted;
    private final Repeat repeatOfAppend;
    private final Deque<Group> enclosing = new ArrayDeque<>();
    private Group group = new Group("");

    /** An expression in brackets, or a {@code CASE}. It is read operand by operand. */
    private static final class Group {
        final String function;
        boolean usesColumn;
        Repeat repeat = Repeat.HARMLESS;
        ValueType type = ValueType.MAYBE_OBJECT;
        boolean isCondition;
        Operand operand = new Operand();

        Group(String function) {
            this.function = function;
            isCondition = function.equals("case") || function.equals("if");
        }
    }

    /** Reads the value for some columns. {@code inserted} has the types of the row that an upsert proposes. */
    Expression(Tokens value, Set<String> columns, TableReference table, Map<String, ValueType> inserted) {
        this.value = value;
        this.columns = columns;
        this.table = table;
        this.inserted = inserted;
        repeatOfAppend = value.stream().anyMatch(token -> token.isIn(SEARCHES)) ? Repeat.UNKNOWN : Repeat.HARMFUL;
        for (int at = 0; at < value.size();) {
            at = read(at);
        }
        endOperand();
    }

    Repeat repeat() {
        return group.repeat;
    }

    ValueType type() {
        return group.type;
    }

    /** Returns whether a token names one of some columns of a table. A column such as {@code excluded.stock} belongs to another row. */
    static boolean isColumn(Tokens tokens, int at, Set<String> columns, TableReference table) {
        return tokens.get(at).isName() && columns.contains(tokens.get(at).text()) && !tokens.get(at + 1).is(".")
                && !tokens.get(at + 1).is("(")
                && (!tokens.get(at - 1).is(".") || tokens.get(at - 2).text().equals(table.alias()));
    }

    /** Reads a token, and returns the next position. */
    private int read(int at) {
        SqlToken token = value.get(at);
        if (token.is("(") && isSubquery(at)) {
            readSubquery(value.inside(at));
            return value.after(at);
        } else if (token.is("::") || token.is("as")) {
            return readCast(at + 1);
        } else if (token.is("(") || token.is("[") || token.is("case")) {
            enclosing.push(group);
            group = new Group(token.is("case") ? "case" : value.get(at - 1).isName() ? value.get(at - 1).text() : "");
        } else if (!enclosing.isEmpty()
                && (token.is(")") || token.is("]") || (token.is("end") && group.function.equals("case")))) {
            endGroup();
        } else if (token.isIn(SEPARATORS)) {
            separate(token);
        } else if (Operand.isOperator(token)) {
            group.operand.addOperator(token.text());
        } else {
            readTerm(at);
        }
        return at + 1;
    }

    /** MySQL's {@code VALUES(stock)} is like a subquery of another table. A plain {@code SELECT} without a table is only an expression. */
    private boolean isSubquery(int at) {
        return value.get(at - 1).is("values")
                || (value.get(at + 1).is("select") && value.inside(at).has("from", "distinct"));
    }

    private void readSubquery(Tokens query) {
        if (query.stream().anyMatch(token -> token.isName() && columns.contains(token.text()))
                && query.stream().anyMatch(token -> token.isName()
                        && (token.text().equals(table.simpleName()) || token.text().equals(table.alias())))) {
            group.repeat = group.repeat.or(Repeat.UNKNOWN);
        }
    }

    /** Reads a type such as {@code varchar(5)[]}, and returns the position after it. */
    private int readCast(int start) {
        int end = value.afterName(start);
        group.operand.addCast(value.get(end - 1).text());
        end = value.get(end).is("(") ? value.after(end) : end;
        if (value.get(end).is("[") && value.get(start).text().startsWith("json")) {
            group.operand.addTerm(ValueType.OTHER);
        }
        return value.get(end).is("[") ? value.after(end) : end;
    }

    private void readTerm(int at) {
        SqlToken token = value.get(at);
        if (token.isLiteral()) {
            group.operand.addTerm(ValueType.of(token));
        } else if (isColumn(value, at, columns, table)) {
            group.operand.usesColumn = true;
            if (value.get(at - 1).is("~") || value.get(at - 1).is("!")) {
                group.operand.repeatOfTerms = Repeat.HARMFUL;
            }
        } else if (value.get(at - 1).is(".") && value.get(at - 2).is("excluded")) {
            group.operand.addTerm(inserted.getOrDefault(token.text(), ValueType.MAYBE_OBJECT));
        }
    }

    private void separate(SqlToken separator) {
        endOperand();
        if (separator.is("when") || separator.is("then") || separator.is(",")) {
            group.isCondition = separator.is("when");
        }
    }

    private void endOperand() {
        Operand operand = group.operand;
        operand.addOperator("");
        if (!group.isCondition) {
            group.type = group.type.or(operand.type());
            group.usesColumn |= operand.usesColumn;
            group.repeat = group.repeat.or(operand.usesColumn ? operand.repeat(repeatOfAppend) : Repeat.HARMLESS);
        }
        group.operand = new Operand();
    }

    private void endGroup() {
        endOperand();
        Group inner = group;
        group = enclosing.pop();
        group.operand.addTerm(inner.function.equals("array") ? inner.type.or(ValueType.KEY)
                : SELECTIONS.contains(inner.function) ? inner.type : ValueType.ofCall(inner.function));
        if (inner.usesColumn) {
            group.operand.usesColumn = true;
            group.operand.repeatOfTerms = group.operand.repeatOfTerms.or(inner.repeat).or(repeatOf(inner.function));
        } else {
            group.repeat = group.repeat.or(inner.repeat);
        }
    }

    private Repeat repeatOf(String function) {
        if (SELECTIONS.contains(function)) {
            return Repeat.HARMLESS;
        }
        return ADDITIONS.contains(function) ? Repeat.HARMFUL
                : APPENDS.contains(function) ? repeatOfAppend : Repeat.UNKNOWN;
    }
}

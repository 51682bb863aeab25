package dev.detsim.core.sql;

import dev.detsim.core.sql.SqlWrite.Repeat;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Decides whether an assignment of an update computes a column from its own old value, as {@code stock = stock - 1} does. */
final class Assignments {
    /** A version or a number of attempts may grow with each repeat. */
    private static final Pattern MAY_GROW = Pattern.compile("version|attempt|tries|retry");
    private static final Set<String> CLAUSES = Set.of("where", "from", "returning", "order", "limit", "when");
    private static final Set<String> OPERATORS = Set.of("+", "-", "*", "/", "^", "||", "not", "div", "xor");
    /** The functions that are another spelling of an operator. */
    private static final Set<String> OPERATOR_FUNCTIONS = Set.of("concat", "concat_ws", "array_append", "array_prepend",
            "array_cat", "json_array_append", "date_add", "date_sub", "adddate", "subdate", "timestampadd");
    /** The syntax and the functions whose result is one of their arguments. */
    private static final Set<String> SELECTIONS = Set.of("", "coalesce", "ifnull", "nullif", "if", "greatest", "least",
            "cast", "row", "when", "then", "else", "case", "and", "or", "in", "not");
    /** The tokens that end an operand, such as an argument or a side of a comparison. */
    private static final Set<String> SEPARATORS =
            Set.of(",", "when", "then", "else", "and", "or", "=", "<", ">", "is");

    private final Set<String> columns;
    private final TableReference table;
    private final Deque<Group> enclosing = new ArrayDeque<>();
    private Group group = new Group("");

    /** An expression in brackets, or a {@code CASE}. It is read operand by operand. */
    private static final class Group {
        final String function;
        boolean usesColumn;
        Repeat repeat = Repeat.HARMLESS;
        boolean isCondition;
        boolean operandUsesColumn;
        boolean operandHasOperator;
        Repeat operandRepeat = Repeat.HARMLESS;

        Group(String function) {
            this.function = function;
            isCondition = function.equals("case") || function.equals("if");
        }

        void endOperand() {
            if (operandUsesColumn && !isCondition) {
                usesColumn = true;
                repeat = repeat.or(operandHasOperator ? Repeat.HARMFUL : operandRepeat);
            }
            operandUsesColumn = false;
            operandHasOperator = false;
            operandRepeat = Repeat.HARMLESS;
        }
    }

    private Assignments(Set<String> columns, TableReference table) {
        this.columns = columns;
        this.table = table;
    }

    /** Returns the worst repeat of the assignments with which some tokens begin. */
    static Repeat repeatOf(Tokens list, TableReference table) {
        return list.slice(0, endOf(list)).split(",").stream().map(assignment -> {
            int equals = assignment.find("=");
            Set<String> columns = assignment.slice(0, equals).stream().filter(SqlToken::isName).map(SqlToken::text)
                    .filter(name -> !MAY_GROW.matcher(name).find()).collect(Collectors.toSet());
            return new Assignments(columns, table).read(assignment.from(equals + 1));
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

    private Repeat read(Tokens value) {
        for (int at = 0; at < value.size(); at++) {
            SqlToken token = value.get(at);
            if (token.is("(") && (value.get(at + 1).is("select") || value.get(at - 1).is("values"))) {
                readSubquery(value.inside(at));
                at = value.after(at) - 1;
            } else if (token.is("(") || token.is("[") || token.is("case")) {
                enclosing.push(group);
                group = new Group(
                        token.is("case") ? "case" : value.get(at - 1).isName() ? value.get(at - 1).text() : "");
            } else if (!enclosing.isEmpty()
                    && (token.is(")") || token.is("]") || (token.is("end") && group.function.equals("case")))) {
                endGroup();
            } else if (token.isIn(SEPARATORS)) {
                separate(token);
            } else {
                group.operandHasOperator |= token.isIn(OPERATORS);
                group.operandUsesColumn |= isOldValue(value, at);
            }
        }
        group.endOperand();
        return group.repeat;
    }

    /** A column such as {@code excluded.stock} belongs to another row. */
    private boolean isOldValue(Tokens value, int at) {
        return value.get(at).isName() && columns.contains(value.get(at).text()) && !value.get(at + 1).is(".")
                && !value.get(at + 1).is("(") && !value.get(at - 1).is("::")
                && (!value.get(at - 1).is(".") || value.get(at - 2).text().equals(table.alias()));
    }

    /** MySQL's {@code VALUES(stock)} is like a subquery of another table. */
    private void readSubquery(Tokens query) {
        if (query.stream().anyMatch(token -> token.isName() && columns.contains(token.text()))
                && query.stream().anyMatch(token -> token.isName()
                        && (token.text().equals(table.simpleName()) || token.text().equals(table.alias())))) {
            group.repeat = group.repeat.or(Repeat.UNKNOWN);
        }
    }

    private void separate(SqlToken separator) {
        group.endOperand();
        if (separator.is("when") || separator.is("then") || separator.is(",")) {
            group.isCondition = separator.is("when");
        }
    }

    private void endGroup() {
        Group inner = group;
        inner.endOperand();
        group = enclosing.pop();
        if (inner.usesColumn) {
            group.operandUsesColumn = true;
            group.operandRepeat = group.operandRepeat.or(inner.repeat).or(OPERATOR_FUNCTIONS.contains(inner.function)
                    ? Repeat.HARMFUL : SELECTIONS.contains(inner.function) ? Repeat.HARMLESS : Repeat.UNKNOWN);
        } else {
            group.repeat = group.repeat.or(inner.repeat);
        }
    }
}

package dev.detsim.core.sql;

import dev.detsim.core.sql.SqlWrite.Repeat;
import java.util.Set;

/** Terms that operators join, such as one argument of a function, or one side of a comparison. It is read term by term. */
final class Operand {
    private static final Set<String> ARITHMETIC = Set.of("+", "*", "/", "^", "#", "<<", ">>", "not", "div", "xor");
    /** The operators whose right side is a path into a JSON value. */
    private static final Set<String> PATHS = Set.of("->", "->>", "#>", "#>>", "#-");

    /** Whether it reads the old value of the assigned column. */
    boolean usesColumn;
    /** The worst repeat of the terms that read that value. */
    Repeat repeatOfTerms = Repeat.HARMLESS;

    private boolean hasArithmetic;
    private boolean hasConcatenation;
    private ValueType type = ValueType.MAYBE_OBJECT;
    private String operator = "";
    private ValueType term = ValueType.MAYBE_OBJECT;

    static boolean isOperator(SqlToken token) {
        return token.isIn(ARITHMETIC) || token.isIn(PATHS) || token.is("-") || token.is("||");
    }

    void addTerm(ValueType ofTerm) {
        term = ofTerm;
    }

    void addCast(String typeName) {
        term = term.castTo(typeName);
    }

    /** Ends the current term. */
    void addOperator(String next) {
        if (operator.equals("-")) {
            hasArithmetic |= !term.isKey();
        } else if (!PATHS.contains(operator)) {
            type = type.or(term);
        } else if (operator.endsWith(">>")) {
            type = ValueType.OTHER;
        }
        if (next.equals("#-")) {
            repeatOfTerms = repeatOfTerms.or(Repeat.UNKNOWN); // The path may end in an index of an array.
        }
        hasArithmetic |= ARITHMETIC.contains(next);
        hasConcatenation |= next.equals("||");
        operator = next;
        addTerm(ValueType.MAYBE_OBJECT);
    }

    /** Returns its type, once the last term has ended. */
    ValueType type() {
        return type;
    }

    /**
     * Returns what a repeat does, given what a repeated append does. An object is merged into an object, but appended to a JSON array, and only
     * the stored value tells which of these happens.
     */
    Repeat repeat(Repeat ofAppend) {
        Repeat ofConcatenation = type == ValueType.MAYBE_OBJECT ? Repeat.UNKNOWN : ofAppend;
        return hasArithmetic ? Repeat.HARMFUL : repeatOfTerms.or(hasConcatenation ? ofConcatenation : Repeat.HARMLESS);
    }
}

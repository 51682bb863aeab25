package dev.detsim.core.sql;

import java.util.Set;

/**
 * A token, with its position in the source.
 *
 * @param text its text without quotes. Words and names are in lower case
 */
record SqlToken(Type type, String text, int start, int end) {
    /** Stands for the tokens before the first and after the last. */
    static final SqlToken NONE = new SqlToken(Type.SYMBOL, "", 0, 0);

    /** The lexical classes. Comments are no tokens. */
    enum Type {
        /** A keyword, or a name without quotes. */
        WORD, QUOTED_NAME, STRING, NUMBER, PARAMETER, SYMBOL,
        /** The rest of a text in which a quote is not closed. */
        UNCLOSED
    }

    /** Returns whether it is this keyword or symbol. */
    boolean is(String syntax) {
        return isSyntax() && text.equals(syntax);
    }

    boolean isIn(Set<String> syntax) {
        return isSyntax() && syntax.contains(text);
    }

    boolean isName() {
        return type == Type.WORD || type == Type.QUOTED_NAME;
    }

    boolean isLiteral() {
        return type == Type.STRING || type == Type.NUMBER;
    }

    private boolean isSyntax() {
        return type == Type.WORD || type == Type.SYMBOL;
    }
}

package dev.detsim.servers.common;

/**
 * A parameter, or a column of a row.
 *
 * @param shown  a short literal for reports
 * @param whole  all of its text, for side effects; empty if it is binary and has none
 * @param isText whether the client has declared a text type for it
 */
public record SqlValue(String shown, String whole, boolean isText) {
    /** Creates a value without a declared text type. */
    public SqlValue(String shown, String whole) {
        this(shown, whole, false);
    }

    /** Returns a value that is never shortened, such as a number. */
    public static SqlValue of(String literal) {
        return new SqlValue(literal, literal);
    }

    /** Returns a literal of PostgreSQL that shows its type. A number stands for a binary value. */
    String typedLiteral() {
        return whole.isEmpty() && !isText ? "0" : "'" + whole.replace("'", "''") + (isText ? "'::text" : "'");
    }
}

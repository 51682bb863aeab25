package dev.detsim.servers.common;

/**
 * A parameter, or a column of a row.
 *
 * @param shown a short literal for reports
 * @param whole all of its text, for side effects; empty if it is binary and has none
 */
public record SqlValue(String shown, String whole) {
    /** Returns a value that is never shortened, such as a number. */
    public static SqlValue of(String literal) {
        return new SqlValue(literal, literal);
    }
}

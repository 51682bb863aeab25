package dev.detsim.core.sql;

/**
 * A change of the rows of one table.
 *
 * @param action    a verb such as {@code insert into}
 * @param table     the name as the statement qualifies it, in lower case and without quotes
 * @param isCounted whether the server's count for the command is the number of these rows
 */
public record SqlWrite(String action, String table, Repeat repeat, boolean isCounted) {
    /** What a second execution does, the mildest first. */
    public enum Repeat {
        /** It leaves the same data. */
        HARMLESS,
        /** That depends on a function, a subquery or the stored value. */
        UNKNOWN,
        /** It adds rows, or changes a value again. */
        HARMFUL;

        Repeat or(Repeat other) {
            return compareTo(other) >= 0 ? this : other;
        }
    }
}

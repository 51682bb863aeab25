package dev.detsim.core.sql;

import java.util.List;

/**
 * One of the commands that semicolons separate.
 *
 * @param text    its source, without the comments around it
 * @param verb    its first keyword after any {@code WITH} clause, in lower case
 * @param unknown the parts that may change rows in a way that is not understood, such as {@code call ship}. They quote no value
 */
public record SqlCommand(String text, String verb, List<SqlWrite> writes, List<String> unknown,
        TransactionControl control) {
    /** The command of a text that has only comments. */
    static final SqlCommand EMPTY = new SqlCommand("", "", List.of(), List.of(), TransactionControl.NONE);
}

package dev.detsim.servers.common;

import dev.detsim.core.secret.Secrets;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** A statement that a client has sent, and its result so far. */
public class SqlStatement {
    /** The outcome of a query, which is shown only if it has no rows. */
    public static final String NO_ROWS = "SELECT 0";
    private static final int LONGEST_SQL = 2000;
    /** Frameworks list every column, which would push the table and the condition out of the report's line. */
    private static final Pattern MANY_COLUMNS =
            Pattern.compile("(?i)^(select )(?:[\\w.\"`]+, ?){2,}[\\w.\"`]+( from )");
    /** A verb, followed by its table as the first group. */
    static final Pattern WRITE =
            Pattern.compile(
                    "(?i)\\b(?:insert into|replace into|merge into|delete from|(?<!for |do |key )update) ([\\w.\"`]+)");
    private static final Pattern LOCKING = Pattern.compile("\\bfor (no key |key )?(update|share)\\b");

    private final String sql;
    private List<String> firstRow = List.of();
    private long rows;
    private String outcome = "";
    private long changedRows;

    /** The whole text, without the values of parameters. */
    public final String source;

    /** Creates a statement with its whole text, and the line that shows it. */
    public SqlStatement(String source, String sql) {
        this.source = source;
        this.sql = sql;
    }

    /** Returns the source of a statement as one short line. */
    public static String shortened(String source) {
        String line = source.substring(0, Math.min(source.length(), LONGEST_SQL)).strip().replaceAll("\\s+", " ");
        return MANY_COLUMNS.matcher(line).replaceFirst("$1…$2");
    }

    /** Returns the text, without the result. */
    public String sql() {
        return sql;
    }

    /** Counts a row, and returns whether it is the first. */
    public boolean countRow() {
        return ++rows == 1;
    }

    /** Takes the values of the first row, and masks those whose column has a secret's name. */
    public void firstRow(List<String> values, List<String> columns) {
        firstRow = IntStream.range(0, values.size())
                .mapToObj(at -> at < columns.size()
                        && Secrets.isSecret(columns.get(at), values.get(at).replaceAll("^'|'$", ""))
                                ? Secrets.MASK : values.get(at))
                .toList();
    }

    /** Takes a command tag such as {@code UPDATE 1}, or an error. A simple query has a tag for each of its commands. */
    public void completed(String tag) {
        outcome = tag;
        if (tag.matches("(INSERT 0|INSERT|REPLACE|UPDATE|DELETE|MERGE) \\d{1,18}")) {
            changedRows += Long.parseLong(tag.substring(tag.lastIndexOf(' ') + 1));
        }
    }

    /** Returns the number of rows that it has changed. A query can change rows too, and then returns them. */
    long affectedRows() {
        return Math.max(changedRows, rows);
    }

    boolean hasChangedRows() {
        return changedRows > 0;
    }

    /** Returns the last tag or error, or an empty string while the statement runs. */
    public String outcome() {
        return outcome;
    }

    /** Returns the tables that the statement has changed, as far as its text shows. */
    List<String> writtenTables() {
        return !hasChangedRows() ? List.of()
                : WRITE.matcher(lowercase()).results().map(write -> write.group(1)).toList();
    }

    /** Returns whether the statement reads a table without locking its rows. */
    boolean readsWithoutLock(String table) {
        return lowercase().matches(".*\\bselect\\b.*(?<![\\w.])" + Pattern.quote(table) + "(?!\\w).*")
                && !LOCKING.matcher(lowercase()).find();
    }

    private String lowercase() {
        return sql.toLowerCase(Locale.ROOT);
    }

    /** Returns the first row, or else the outcome. */
    public String result() {
        String row = firstRow.size() == 1 ? firstRow.get(0) : "(" + String.join(", ", firstRow) + ")";
        return rows > 0 && !outcome.startsWith("ERROR") ? row + (rows > 1 ? " and " + (rows - 1) + " more" : "")
                : outcome.equals(NO_ROWS) ? "no rows" : outcome;
    }

    /** Returns the statement with its result. */
    @Override
    public String toString() {
        String result = result();
        return result.isEmpty() || sql.equalsIgnoreCase(result) ? sql : sql + " -> " + result;
    }
}

package dev.detsim.postgres.events;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A statement that a client has sent, and its result so far. */
final class Statement {
    private static final int LONGEST_SQL = 2000;
    private static final Pattern PARAMETER = Pattern.compile("\\$(\\d{1,5})");
    /** Frameworks list every column, which would push the table and the condition out of the report's line. */
    private static final Pattern MANY_COLUMNS = Pattern.compile("(?i)^(select )(?:[\\w.\"]+, ?){2,}[\\w.\"]+( from )");
    private static final Pattern WRITE =
            Pattern.compile("(?i)\\b(?:insert into|merge into|delete from|(?<!for |do |key )update) ([\\w.\"]+)");
    private static final Pattern LOCKING = Pattern.compile("\\bfor (no key |key )?(update|share)\\b");

    /** The text that the server has parsed, without the values of parameters. */
    final String source;
    final int[] resultFormats;
    private final String sql;
    private List<String> firstRow = List.of();
    private long rows;
    private String outcome = "";
    private boolean hasChangedRows;

    Statement(String source, List<String> parameters, int[] resultFormats) {
        this.source = source;
        this.resultFormats = resultFormats.clone();
        String line = source.substring(0, Math.min(source.length(), LONGEST_SQL)).strip().replaceAll("\\s+", " ");
        sql = PARAMETER.matcher(MANY_COLUMNS.matcher(line).replaceFirst("$1…$2")).replaceAll(parameter -> {
            int index = Integer.parseInt(parameter.group(1)) - 1;
            return Matcher.quoteReplacement(
                    index >= 0 && index < parameters.size() ? parameters.get(index) : parameter.group());
        });
    }

    String sql() {
        return sql;
    }

    /** Counts a row, and returns whether it is the first. */
    boolean countRow() {
        return ++rows == 1;
    }

    void firstRow(List<String> values) {
        firstRow = values;
    }

    /** Takes a command tag such as {@code UPDATE 1}, or an error. A simple query has a tag for each of its commands. */
    void completed(String tag) {
        outcome = tag;
        hasChangedRows |= tag.matches("(INSERT 0|UPDATE|DELETE|MERGE) [1-9]\\d*");
    }

    String outcome() {
        return outcome;
    }

    /** Returns the tables that the statement has changed, as far as its text shows. */
    List<String> writtenTables() {
        return !hasChangedRows ? List.of() : WRITE.matcher(lowercase()).results().map(write -> write.group(1)).toList();
    }

    /** Returns whether the statement reads a table without locking its rows. */
    boolean readsWithoutLock(String table) {
        return lowercase().matches(".*\\bselect\\b.*(?<![\\w.])" + Pattern.quote(table) + "(?!\\w).*")
                && !LOCKING.matcher(lowercase()).find();
    }

    private String lowercase() {
        return sql.toLowerCase(Locale.ROOT);
    }

    /** Returns the statement with its result. */
    @Override
    public String toString() {
        String row = firstRow.size() == 1 ? firstRow.get(0) : "(" + String.join(", ", firstRow) + ")";
        String result =
                rows > 0 && !outcome.startsWith("ERROR") ? row + (rows > 1 ? " and " + (rows - 1) + " more" : "")
                        : outcome.equals("SELECT 0") ? "no rows" : outcome;
        return result.isEmpty() || sql.equalsIgnoreCase(result) ? sql : sql + " -> " + result;
    }
}

package dev.detsim.servers.common;

import dev.detsim.core.effect.SideEffect;
import dev.detsim.core.secret.Secrets;
import dev.detsim.core.sql.ParsedSql;
import dev.detsim.core.sql.SqlCommand;
import dev.detsim.core.sql.SqlWrite;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** A statement that a client has sent, and its result so far. */
public class SqlStatement {
    /** The outcome of a query, which is shown only if it has no rows. */
    public static final String NO_ROWS = "SELECT 0";
    private static final int LONGEST_SQL = 2000;
    /** Frameworks list every column, which would push the table and the condition out of the report's line. */
    private static final Pattern MANY_COLUMNS =
            Pattern.compile("(?i)^(\\s*select )(?:[\\w.\"`]+, ?){2,}+[\\w.\"`]+( from )");
    private static final Pattern SPACE = Pattern.compile("\\s+");
    private static final Pattern COUNT = Pattern.compile("(INSERT 0|INSERT|REPLACE|UPDATE|DELETE|MERGE) \\d{1,18}");

    /** Its whole text, without the values of parameters. */
    public final ParsedSql parsed;
    /** The consumer of its side effects, which belongs to the call that has sent it. */
    Consumer<SideEffect> effects = effect -> {};

    private final List<SqlValue> parameters;
    private final String sql;
    private final List<Result> results = new ArrayList<>();
    private List<String> firstRow = List.of();
    private int completedCommands;
    private long rows;
    private long rowsOfEarlierCommands;
    private String outcome = "";
    private boolean hasChangedRows;

    /** The result of one command that has succeeded. */
    record Result(SqlCommand command, String tag, long changedRows, long returnedRows, boolean isCommitted) {
        /** Returns the number of rows that a write has changed. Without a count in its tag, it has returned them. */
        long affectedRows() {
            return Math.max(changedRows, returnedRows);
        }
    }

    /** Creates a statement that shows its beginning. A batch has the parameters of all of its rows. */
    public SqlStatement(ParsedSql parsed, List<SqlValue> parameters) {
        this(parsed, parameters, shortened(parsed, parameters));
    }

    /** Creates a statement with the line that shows it. */
    public SqlStatement(ParsedSql parsed, List<SqlValue> parameters, String sql) {
        this.parsed = parsed;
        this.parameters = parameters;
        this.sql = sql;
    }

    /** Returns a statement as one short line. */
    public static String shortened(ParsedSql parsed, List<SqlValue> parameters) {
        return parsed.with(parameters.stream().map(SqlValue::shown).toList(), LONGEST_SQL,
                part -> MANY_COLUMNS.matcher(SPACE.matcher(part).replaceAll(" ")).replaceFirst("$1…$2")).strip();
    }

    /** Returns the shortened text, without the result. It is only for reports. */
    public String sql() {
        return sql;
    }

    /** Returns the whole text of a result's command, with the whole values of the parameters. */
    String wholeText(Result result) {
        var text = new StringBuilder(result.command().text());
        parameters.forEach(parameter -> text.append(' ').append(parameter.whole()));
        return text.toString();
    }

    /** Returns the writes of a result's command. A statement with parameters has only one command. */
    List<SqlWrite> writesOf(Result result) {
        List<SqlWrite> writes = result.command().writes();
        return writes.isEmpty() || !parsed.dependsOnParameterTypes() ? writes
                : parsed.writesWith(parameters.stream().map(SqlValue::typedLiteral).toList());
    }

    /** Counts a row, and returns whether it is the first. */
    public boolean countRow() {
        return ++rows == 1;
    }

    /** Takes the values of the first row, and masks those whose column has a secret's name. */
    public void firstRow(List<SqlValue> values, List<String> columns) {
        firstRow = IntStream.range(0, values.size())
                .mapToObj(at -> at < columns.size()
                        && Secrets.isSecret(columns.get(at), values.get(at).shown().replaceAll("^'|'$", ""))
                                ? Secrets.MASK : values.get(at).shown())
                .toList();
    }

    /** Returns the command whose result comes next, or that has failed. */
    public SqlCommand currentCommand() {
        return parsed.command(completedCommands);
    }

    /** Takes the tag of the current command, such as {@code UPDATE 1}, and whether the server says that no transaction is open after it. */
    public void completed(String tag, boolean isCommitted) {
        long changedRows = COUNT.matcher(tag).matches() ? Long.parseLong(tag.substring(tag.lastIndexOf(' ') + 1)) : 0;
        results.add(new Result(currentCommand(), tag, changedRows, rows - rowsOfEarlierCommands, isCommitted));
        completedCommands++;
        rowsOfEarlierCommands = rows;
        hasChangedRows |= changedRows > 0;
        outcome = tag;
    }

    /** Takes the error of the current command, which is the last that runs. */
    public void failed(String code, String message) {
        outcome = "ERROR " + code + ": " + message;
    }

    /** Returns and forgets the results so far. A statement whose rows are fetched in parts has one for each part. */
    List<Result> takeResults() {
        var taken = List.copyOf(results);
        results.clear();
        return taken;
    }

    /** Returns the last tag or error, or an empty string while the statement runs. */
    public String outcome() {
        return outcome;
    }

    /** Returns the tables that the statement has changed, without their schemas. */
    List<String> writtenTables() {
        return !hasChangedRows ? List.of() : parsed.writes().stream().map(SqlWrite::table)
                .map(table -> table.substring(table.lastIndexOf('.') + 1)).toList();
    }

    /** Returns whether the statement reads a table without locking its rows. */
    boolean readsWithoutLock(String table) {
        return parsed.readsWithoutLock() && parsed.tables().contains(table);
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

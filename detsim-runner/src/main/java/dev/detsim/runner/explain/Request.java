package dev.detsim.runner.explain;

import dev.detsim.core.sql.ParsedSql;
import dev.detsim.core.sql.SqlDialect;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.TraceEvent;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A command, an SQL statement or an HTTP request, with the data that it touches.
 *
 * @param resource the key, the path, or the tables with commas between them; empty if a query was not understood
 * @param values   its other words and literals, which may select a part of the resource
 * @param result   the answer, or an empty text if the event does not have it
 */
record Request(Protocol protocol, String resource, Set<String> values, boolean isRead, String result) {
    private static final Pattern HTTP = Pattern.compile("([A-Z]+) (/[^\\s?]*+)(\\S*+) HTTP/.*");
    /** The name of the connection, such as {@code app#2}, may come first. */
    private static final Pattern WITH_RESULT = Pattern.compile("(?s)(?:\\S+: )?(.*?)(?: -> (.*))?");
    /** In SQL, an earlier arrow is an operator. */
    private static final Pattern SQL_WITH_RESULT = Pattern.compile("(?s)(?:\\S+: )?(?:(.*) -> (.*)|(.*))");
    /** The commands whose first arguments are a script, a count or a timeout. */
    private static final Pattern KEY_COMES_LATER =
            Pattern.compile("(?i)(?:eval\\w*|fcall\\w*|\\w*mpop|[sz](?:union|inter|diff)(?:card)?|select|wait)\\b");
    private static final Pattern WORD = Pattern.compile("\"[^\"]*+\"|\\S++");

    /** The syntax of a request. */
    enum Protocol {
        COMMAND, SQL, HTTP
    }

    /** Returns the request of an event, if it has one that names a resource. */
    static Optional<Request> of(TraceEvent event) {
        return switch (event.payload()) {
            case Payload.Message message when message.isSent() ->
                Optional.of(HTTP.matcher(message.summary())).filter(Matcher::matches)
                        .map(line -> new Request(Protocol.HTTP, message.peer() + line.group(2), Set.of(),
                                line.group(1).equals("GET"), ""));
            case Payload.Custom custom when custom.type().equals("command") ->
                Optional.of(WITH_RESULT.matcher(custom.text())).filter(Matcher::matches)
                        .flatMap(parts -> command(parts.group(1), Objects.requireNonNullElse(parts.group(2), "")));
            case Payload.Custom custom when custom.type().equals("statement") ->
                Optional.of(SQL_WITH_RESULT.matcher(custom.text())).filter(Matcher::matches)
                        .flatMap(parts -> parts.group(1) == null ? statement(parts.group(3), "")
                                : statement(parts.group(1), parts.group(2)));
            default -> Optional.empty();
        };
    }

    /** The key is the first argument, or the first that is no number and no script. Whether a command only reads is unknown, but a write mostly answers OK. */
    private static Optional<Request> command(String text, String result) {
        var arguments = WORD.matcher(text).results().map(MatchResult::group).skip(1).toList();
        boolean comesLater = KEY_COMES_LATER.matcher(text).lookingAt();
        return arguments.stream().filter(word -> !comesLater || !word.matches("-?\\d+|(?s).*\\s.*|\\p{XDigit}{40}"))
                .findFirst()
                .map(key -> new Request(Protocol.COMMAND, key, Set.copyOf(arguments), !result.equals("OK"), result));
    }

    /** A query without a table counts only if it calls a function, which may read one. */
    private static Optional<Request> statement(String text, String result) {
        var sql = new ParsedSql(text, SqlDialect.POSTGRESQL);
        String tables = String.join(", ", sql.tables());
        return tables.isEmpty() && !(sql.isQuery() && sql.hasBrackets()) ? Optional.empty()
                : Optional.of(new Request(Protocol.SQL, tables, Set.copyOf(sql.literals()), sql.isQuery(), result));
    }

    /** Returns whether another request touches this one's resource. A path also includes the paths below it. */
    boolean isTouchedBy(Request other) {
        return protocol == other.protocol && switch (protocol) {
            case COMMAND -> other.values.contains(resource);
            case SQL -> !Collections.disjoint(List.of(resource.split(", ")), List.of(other.resource.split(", ")));
            case HTTP ->
                (resource + "/").startsWith(other.resource + "/") || (other.resource + "/").startsWith(resource + "/");
        };
    }

    /** Returns whether another request has one of this one's values, and therefore probably means the same row or field. */
    boolean sharesValue(Request other) {
        return values.stream().anyMatch(value -> !value.equals(resource) && other.values.contains(value));
    }
}

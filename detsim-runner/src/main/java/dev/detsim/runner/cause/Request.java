package dev.detsim.runner.cause;

import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.TraceEvent;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A command, an SQL statement or an HTTP request, with the data that it touches.
 *
 * @param resource the key, table or path
 * @param values   its other words and literals, which may select a part of the resource
 * @param result   the answer, or an empty text if the event does not have it
 */
record Request(Protocol protocol, String resource, Set<String> values, boolean isRead, String result) {
    private static final Pattern HTTP = Pattern.compile("([A-Z]+) (/[^\\s?]*+)(\\S*+) HTTP/.*");
    /** The name of the connection, such as {@code app#2}, may come first. */
    private static final Pattern WITH_RESULT = Pattern.compile("(?s)(?:\\S+: )?(.*?)(?: -> (.*))?");
    private static final Pattern TABLE = Pattern.compile("(?i)\\b(?:from|into|update) ([\\w.\"`]+)");
    private static final Pattern LITERAL = Pattern.compile("'[^']*+'|\\b\\d++\\b");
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
            case Payload.Custom custom when custom.type().equals("command") || custom.type().equals("statement") ->
                Optional.of(WITH_RESULT.matcher(custom.text())).filter(Matcher::matches).flatMap(parts -> {
                    String result = Objects.requireNonNullElse(parts.group(2), "");
                    return custom.type().equals("command") ? command(parts.group(1), result)
                            : statement(parts.group(1), result);
                });
            default -> Optional.empty();
        };
    }

    /** The key is the first argument that is no number and no script. Whether a command only reads is unknown, but a write mostly answers OK. */
    private static Optional<Request> command(String text, String result) {
        var arguments = WORD.matcher(text).results().map(MatchResult::group).skip(1).toList();
        return arguments.stream().filter(word -> !word.matches("-?\\d+|(?s).*\\s.*|\\p{XDigit}{40}")).findFirst()
                .map(key -> new Request(Protocol.COMMAND, key, Set.copyOf(arguments), !result.equals("OK"), result));
    }

    private static Optional<Request> statement(String sql, String result) {
        return TABLE.matcher(sql).results().findFirst()
                .map(table -> new Request(Protocol.SQL, table.group(1).toLowerCase(Locale.ROOT),
                        LITERAL.matcher(sql).results().map(MatchResult::group).collect(Collectors.toSet()),
                        sql.regionMatches(true, 0, "select", 0, 6), result));
    }

    /** Returns whether another request touches this one's resource. A path also includes the paths below it. */
    boolean isTouchedBy(Request other) {
        return protocol == other.protocol && switch (protocol) {
            case COMMAND -> other.values.contains(resource);
            case SQL -> resource.equals(other.resource);
            case HTTP ->
                (resource + "/").startsWith(other.resource + "/") || (other.resource + "/").startsWith(resource + "/");
        };
    }

    /** Returns whether another request has one of this one's values, and therefore probably means the same row or field. */
    boolean sharesValue(Request other) {
        return values.stream().anyMatch(value -> !value.equals(resource) && other.values.contains(value));
    }
}

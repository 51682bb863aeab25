package dev.detsim.postgres;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits a {@code psql} script into its SQL statements and backslash commands. */
final class ContainerScriptParser {
    /** One token. A quotation that is not closed extends to the end, and the server reports it. */
    private static final Pattern TOKEN = Pattern.compile("""
            (?xs) --[^\\n]*+ | /\\* | \\\\[^\\r\\n]*+
            | [eE]'(?:[^'\\\\]++|\\\\.|'')*+'? | '[^']*+'? | "[^"]*+"?
            | (\\$(?:[\\p{L}_][\\p{L}\\d_]*+)?\\$).*?(?:\\1|\\z)
            | [\\p{L}_][\\p{L}\\d_$]*+ | \\s++ | .""");
    private static final Pattern COMMENT_MARK = Pattern.compile("/\\*|\\*/");
    private static final Pattern ROUTINE = Pattern.compile("(?i)create\\s+(or\\s+replace\\s+)?(function|procedure)\\b");
    private static final Pattern COPY = Pattern.compile("(?is)copy\\s.*\\sfrom\\s+stdin\\b.*");
    private static final Pattern ROWS = Pattern.compile("(?smd)[^\\n]*+\\n?(.*?)(?:^\\\\\\.\\r?$|\\z)");

    private final String script;
    private final List<Command> commands = new ArrayList<>();
    private final StringBuilder statement = new StringBuilder();
    private int position;
    /** The open parentheses, and the open blocks in the body of a routine. */
    private int depth;

    /** A statement without its semicolon and comments, or a backslash command. Only {@code COPY FROM STDIN} has rows. */
    record Command(String text, Optional<String> rows) {
    }

    private ContainerScriptParser(String script) {
        this.script = script;
        position = script.startsWith("\uFEFF") ? 1 : 0;
    }

    static List<Command> parse(String script) {
        var parser = new ContainerScriptParser(script);
        Matcher token = TOKEN.matcher(script);
        while (token.find(parser.position)) {
            parser.position = token.end();
            parser.read(token.group());
        }
        parser.endStatement();
        return parser.commands;
    }

    private void read(String token) {
        if (token.startsWith("--")) {
            return;
        }
        if (token.equals("/*")) {
            skipComment();
        } else if (token.startsWith("\\")) {
            commands.add(new Command(token.strip(), Optional.empty()));
        } else if (token.equals(";") && depth <= 0) {
            endStatement();
        } else if (!statement.isEmpty() || !token.isBlank()) {
            depth += nesting(token);
            statement.append(token);
        }
    }

    private int nesting(String token) {
        return switch (token.toLowerCase(Locale.ROOT)) {
            case "(" -> 1;
            case ")" -> -1;
            case "atomic", "case" -> ROUTINE.matcher(statement).lookingAt() ? 1 : 0;
            case "end" -> ROUTINE.matcher(statement).lookingAt() ? -1 : 0;
            default -> 0;
        };
    }

    private void skipComment() {
        Matcher mark = COMMENT_MARK.matcher(script).region(position, script.length());
        int open = 1;
        while (open > 0 && mark.find()) {
            open += mark.group().equals("/*") ? 1 : -1;
        }
        position = open == 0 ? mark.end() : script.length();
        read(" ");
    }

    private void endStatement() {
        String text = statement.toString().strip();
        statement.setLength(0);
        depth = 0;
        Matcher rows = ROWS.matcher(script).region(position, script.length());
        if (COPY.matcher(text).matches() && rows.lookingAt()) {
            commands.add(new Command(text, Optional.of(rows.group(1))));
            position = rows.end();
        } else if (!text.isEmpty()) {
            commands.add(new Command(text, Optional.empty()));
        }
    }
}

package dev.detsim.core.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** The text of a request, parsed once for reports and for side effects. Any text can be parsed, in time that is linear in its length. */
public final class ParsedSql {
    /** The parsed form of no text. */
    public static final ParsedSql EMPTY = new ParsedSql("", SqlDialect.POSTGRESQL);
    private static final Set<String> ROUTINES = Set.of("function", "procedure", "trigger", "event");
    private static final Set<String> LOCKS = Set.of("update", "share", "no", "key");

    private final String source;
    private final SqlDialect dialect;
    private final Tokens tokens;
    private final List<SqlToken> parameters;
    private final List<SqlCommand> commands = new ArrayList<>();

    /** Parses a text. */
    public ParsedSql(String source, SqlDialect dialect) {
        this.source = source;
        this.dialect = dialect;
        tokens = Tokens.of(SqlTokenizer.tokenize(source, dialect));
        parameters = tokens.stream().filter(token -> token.type() == SqlToken.Type.PARAMETER).toList();
        for (Tokens command : tokens.split(";")) {
            if (command.size() > 0) {
                commands.add(CommandParser.parse(source, command, dialect));
            }
            if (hidesLaterCommands(command, dialect)) {
                break;
            }
        }
    }

    /** A routine's body has semicolons of its own, and a procedure of MySQL has any number of results. */
    private static boolean hidesLaterCommands(Tokens command, SqlDialect dialect) {
        return switch (command.get(0).text()) {
            case "create" -> command.has("begin") && command.stream().anyMatch(token -> token.isIn(ROUTINES));
            case "begin" -> command.has("atomic");
            case "call", "execute" -> dialect != SqlDialect.POSTGRESQL;
            default -> false;
        };
    }

    /** Returns the whole text. */
    public String source() {
        return source;
    }

    /** Returns the command of the server's result with this index. The last command has all further results. */
    public SqlCommand command(int index) {
        return commands.isEmpty() ? SqlCommand.EMPTY : commands.get(Math.min(index, commands.size() - 1));
    }

    /** Returns the writes of all commands. */
    public List<SqlWrite> writes() {
        return commands.stream().flatMap(command -> command.writes().stream()).toList();
    }

    /** Returns whether it has a parameter, and an operator whose meaning depends on the types of its operands. */
    public boolean dependsOnParameterTypes() {
        return dialect == SqlDialect.POSTGRESQL && !parameters.isEmpty()
                && tokens.stream().anyMatch(token -> token.is("||") || token.is("-"));
    }

    /** Returns the writes of all commands, given a literal for each parameter. */
    public List<SqlWrite> writesWith(List<String> literals) {
        return new ParsedSql(with(literals, source.length(), UnaryOperator.identity()), dialect).writes();
    }

    /** Returns whether it begins with a query, and has no write. */
    public boolean isQuery() {
        return CommandParser.QUERIES.contains(command(0).verb()) && writes().isEmpty();
    }

    /** Returns the names of the tables that it reads or writes, without their schemas. */
    public List<String> tables() {
        return TableReference.allIn(tokens).stream().map(TableReference::simpleName).distinct().toList();
    }

    /** Returns whether it has a query at any depth, and no clause such as {@code FOR UPDATE}. */
    public boolean readsWithoutLock() {
        return tokens.stream().anyMatch(token -> token.is("select")) && IntStream.range(0, tokens.size())
                .noneMatch(
                        at -> (tokens.get(at).is("for") || tokens.get(at).is("in")) && tokens.get(at + 1).isIn(LOCKS));
    }

    /** Returns whether it has a bracket, as the call of a function does. */
    public boolean hasBrackets() {
        return tokens.has("(");
    }

    /** Returns its strings and numbers, as they are written. */
    public List<String> literals() {
        return tokens.stream().filter(SqlToken::isLiteral).map(token -> source.substring(token.start(), token.end()))
                .toList();
    }

    /** Returns the number of its placeholders. */
    public int parameterCount() {
        return parameters.size();
    }

    /** Returns the source up to a position, with values in place of their placeholders. {@code layout} maps each text between them. */
    public String with(List<String> values, int end, UnaryOperator<String> layout) {
        var text = new StringBuilder();
        int at = 0;
        for (int i = 0; i < parameters.size() && parameters.get(i).end() <= end; i++) {
            SqlToken parameter = parameters.get(i);
            int index = parameter.text().equals("?") ? i : Integer.parseInt(parameter.text().substring(1)) - 1;
            text.append(layout.apply(source.substring(at, parameter.start())))
                    .append(index >= 0 && index < values.size() ? values.get(index) : parameter.text());
            at = parameter.end();
        }
        return text.append(layout.apply(source.substring(at, Math.min(end, source.length())))).toString();
    }
}

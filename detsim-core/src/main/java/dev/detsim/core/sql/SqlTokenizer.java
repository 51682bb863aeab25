package dev.detsim.core.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits any text into tokens, by the chapters on lexical structure in the manuals of PostgreSQL and MySQL. */
final class SqlTokenizer {
    private static final Pattern NUMBER =
            Pattern.compile("(?:0x\\p{XDigit}++|\\d++(?:\\.\\d*+)?+(?:[eE][-+]?\\d++)?+)(?![\\w$])");
    private static final Pattern WORD = Pattern.compile("[\\w$[^\\x00-\\x7f]]++");
    private static final Pattern NUMBERED_PARAMETER = Pattern.compile("\\$\\d{1,5}+");
    private static final Pattern DOLLAR_QUOTE = Pattern.compile("\\$[\\w[^\\x00-\\x7f]]*+\\$");
    private static final Pattern SYMBOL = Pattern.compile("\\|\\||::|[-#]>>?|#-|<<|>>|@>|<@|.", Pattern.DOTALL);
    private static final Pattern POSTGRESQL_LINE_COMMENT = Pattern.compile("--[^\\r\\n]*+");
    private static final Pattern MYSQL_LINE_COMMENT = Pattern.compile("(?:#|--(?!\\S))[^\\n]*+");
    /** The start of a comment whose text MySQL or MariaDB executes. */
    private static final Pattern EXECUTED_COMMENT = Pattern.compile("/\\*M?!\\d*+");

    private final String source;
    private final SqlDialect dialect;
    private final boolean isPostgres;
    private final Matcher matcher;
    private final List<SqlToken> tokens = new ArrayList<>();
    private int at;
    private boolean isInExecutedComment;

    private SqlTokenizer(String source, SqlDialect dialect) {
        this.source = source;
        this.dialect = dialect;
        isPostgres = dialect == SqlDialect.POSTGRESQL;
        matcher = WORD.matcher(source);
    }

    static List<SqlToken> tokenize(String source, SqlDialect dialect) {
        var tokenizer = new SqlTokenizer(source, dialect);
        while (tokenizer.at < source.length()) {
            if (!tokenizer.skipSpaceOrComment()) {
                tokenizer.readToken();
            }
        }
        return tokenizer.tokens;
    }

    private boolean sees(Pattern pattern) {
        return matcher.usePattern(pattern).region(at, source.length()).lookingAt();
    }

    private boolean skipSpaceOrComment() {
        int start = at;
        if (source.charAt(at) <= ' ') {
            at++;
        } else if (isInExecutedComment && source.startsWith("*/", at)) {
            isInExecutedComment = false;
            at += 2;
        } else if (source.startsWith("/*", at)) {
            boolean isExecuted = !isPostgres && sees(EXECUTED_COMMENT);
            isInExecutedComment |= isExecuted;
            at = isExecuted ? matcher.end() : endOfComment();
        } else if ("-#".indexOf(source.charAt(at)) >= 0
                && sees(isPostgres ? POSTGRESQL_LINE_COMMENT : MYSQL_LINE_COMMENT)) {
            at = matcher.end();
        }
        return at > start;
    }

    /** Only PostgreSQL nests comments. */
    private int endOfComment() {
        int end = at + 2;
        for (int depth = 1; depth > 0 && end < source.length();) {
            int change = source.startsWith("*/", end) ? -1 : isPostgres && source.startsWith("/*", end) ? 1 : 0;
            depth += change;
            end += change == 0 ? 1 : 2;
        }
        return end;
    }

    private void readToken() {
        char first = source.charAt(at);
        if (first == '\'') {
            readQuoted(SqlToken.Type.STRING, dialect == SqlDialect.MYSQL || (isPostgres && followsEscapePrefix()));
        } else if (first == '"' || first == '`') {
            readQuoted(SqlToken.Type.QUOTED_NAME, dialect == SqlDialect.MYSQL && first == '"');
        } else if (first == '?' && !isPostgres) {
            add(SqlToken.Type.PARAMETER, "?", at + 1);
        } else if (first == '$' && isPostgres && sees(NUMBERED_PARAMETER)) {
            add(SqlToken.Type.PARAMETER, matcher.group(), matcher.end());
        } else if (first == '$' && isPostgres && sees(DOLLAR_QUOTE)) {
            readDollarQuoted(matcher.group());
        } else if (first >= '0' && first <= '9' && sees(NUMBER)) {
            add(SqlToken.Type.NUMBER, matcher.group(), matcher.end());
        } else if (sees(WORD)) {
            add(SqlToken.Type.WORD, matcher.group(), matcher.end());
        } else if (sees(SYMBOL)) {
            add(SqlToken.Type.SYMBOL, matcher.group(), matcher.end());
        }
    }

    private boolean followsEscapePrefix() {
        return !tokens.isEmpty() && tokens.getLast().is("e") && tokens.getLast().end() == at;
    }

    private void readQuoted(SqlToken.Type type, boolean hasEscapes) {
        char quote = source.charAt(at);
        for (int end = at + 1; end < source.length(); end++) {
            char next = source.charAt(end);
            boolean isDoubled = next == quote && end + 1 < source.length() && source.charAt(end + 1) == quote;
            if (isDoubled || (hasEscapes && next == '\\')) {
                end++;
            } else if (next == quote) {
                add(type, source.substring(at + 1, end), end + 1);
                return;
            }
        }
        add(SqlToken.Type.UNCLOSED, "", source.length());
    }

    private void readDollarQuoted(String quote) {
        int end = source.indexOf(quote, at + quote.length());
        if (end < 0) {
            add(SqlToken.Type.UNCLOSED, "", source.length());
        } else {
            add(SqlToken.Type.STRING, source.substring(at + quote.length(), end), end + quote.length());
        }
    }

    private void add(SqlToken.Type type, String text, int end) {
        boolean isName = type == SqlToken.Type.WORD || type == SqlToken.Type.QUOTED_NAME;
        tokens.add(new SqlToken(type, isName ? text.toLowerCase(Locale.ROOT) : text, at, end));
        at = end;
    }
}

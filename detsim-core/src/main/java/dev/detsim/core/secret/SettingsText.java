package dev.detsim.core.secret;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists the names and values that a program could get from a file of settings. The program's parser is unknown, so the result has every
 * likely reading: as a properties file, and as the assignments of a dotenv, INI, TOML or YAML file.
 */
final class SettingsText {
    /** Matches up to the value. The groups are the indentation and the name. */
    private static final Pattern ASSIGNMENT = Pattern
            .compile(
                    "(?m)^([ \\t]*+(?:- )?)(?:(?:export|set)[ \\t]++)?[\"']?([\\w.\\[\\]-]++)[\"']?[ \\t]*+[=:][ \\t]*+");
    private static final Pattern QUOTED =
            Pattern.compile("(?s)\"{3}.*?\"{3}|\"(?:[^\"\\\\]++|\\\\.)*+\"|'(?:[^']++|'')*+'|`[^`]*+`");
    private static final Pattern ESCAPE = Pattern.compile("(?s)\\\\(.)");
    private static final Pattern BLOCK = Pattern.compile("[|>][+-]?");
    /** A reference to a variable, with the value that counts if the variable is not set. */
    private static final Pattern DEFAULT = Pattern.compile("\\$\\{[\\w.-]++:-?(.*)}");

    private final String text;
    private final List<Map.Entry<String, String>> entries = new ArrayList<>();

    /** A name that may have further names below it, as in YAML. */
    private record Level(int indent, String name) {
    }

    private SettingsText(String text) {
        this.text = text.replace("\r\n", "\n");
    }

    /** Returns the entries of a file. A name can have several. */
    static List<Map.Entry<String, String>> entries(byte[] file) {
        return decodings(file).distinct().flatMap(text -> {
            var settings = new SettingsText(text);
            settings.readProperties();
            settings.readAssignments();
            return settings.entries.stream();
        }).distinct().toList();
    }

    /** {@code Properties.load} decodes a stream as Latin-1, whatever the file's encoding is. */
    private static Stream<String> decodings(byte[] file) {
        String latin = new String(file, ISO_8859_1);
        return latin.startsWith("\u00ff\u00fe") || latin.startsWith("\u00fe\u00ff")
                ? Stream.of(new String(file, UTF_16))
                : Stream.of(new String(file, UTF_8).replace("\uFEFF", ""), latin);
    }

    private void readProperties() {
        try {
            new EveryProperty().load(new StringReader(text));
        } catch (IOException | IllegalArgumentException malformedEscape) {
            // The program cannot load it as properties either. The other reading still applies.
        }
    }

    /** Receives each line's property, including one that a later line replaces. */
    @SuppressWarnings("serial") // It is never serialized.
    private final class EveryProperty extends Properties {
        @Override
        public synchronized @Nullable Object put(Object name, Object value) {
            // Quotes are not a part of the secret.
            if (!QUOTED.matcher(value.toString()).matches()) {
                add(name.toString(), value.toString());
            }
            return null;
        }
    }

    private void readAssignments() {
        Deque<Level> levels = new ArrayDeque<>();
        for (Matcher line = ASSIGNMENT.matcher(text); line.find();) {
            int indent = line.group(1).length();
            while (!levels.isEmpty() && levels.getLast().indent >= indent) {
                levels.removeLast();
            }
            String name = (levels.isEmpty() ? "" : levels.getLast().name + ".") + line.group(2);
            String rest = text.substring(line.end(), endOfLine(line.end()));
            if (rest.isEmpty() || rest.startsWith("#")) {
                levels.addLast(new Level(indent, name));
            }
            values(line.end(), rest, indent).forEach(value -> add(name, value));
        }
    }

    private Stream<String> values(int from, String rest, int indent) {
        Matcher quoted = QUOTED.matcher(text).region(from, text.length());
        if (quoted.lookingAt()) {
            int quotes = rest.startsWith("\"\"\"") && quoted.end() - from >= 6 ? 3 : 1;
            String inner = text.substring(from + quotes, quoted.end() - quotes);
            return Stream.of(inner, rest.startsWith("'") ? inner.replace("''", "'") : unescaped(inner));
        }
        String value = rest.split("(^|[ \\t])#", 2)[0].strip();
        if (!BLOCK.matcher(value).matches()) {
            return Stream.of(value);
        }
        return Stream.of(text.substring(endOfLine(from)).lines().filter(line -> !line.isBlank())
                .takeWhile(line -> line.length() - line.stripLeading().length() > indent).map(String::strip)
                .collect(Collectors.joining("\n")));
    }

    private int endOfLine(int from) {
        int end = text.indexOf('\n', from);
        return end < 0 ? text.length() : end;
    }

    private static String unescaped(String value) {
        return ESCAPE.matcher(value).replaceAll(escape -> Matcher.quoteReplacement(switch (escape.group(1)) {
            case "n" -> "\n";
            case "r" -> "\r";
            case "t" -> "\t";
            default -> escape.group(1);
        }));
    }

    private void add(String name, String value) {
        Matcher reference = DEFAULT.matcher(value);
        entries.add(Map.entry(name, reference.matches() ? reference.group(1) : value));
    }
}

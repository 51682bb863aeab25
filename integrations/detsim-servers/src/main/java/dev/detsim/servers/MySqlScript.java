package dev.detsim.servers;

import dev.detsim.testcontainers.bridge.UnsupportedFeature;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits a script into statements, as the {@code mysql} client does. */
final class MySqlScript {
    private static final String COMMENT = "(?:--(?=\\s|$)|#)[^\\n]*|/\\*(?![!+]|M!).*?\\*/";
    private static final String QUOTED = "'(?:[^'\\\\]++|\\\\.)*+'|\"(?:[^\"\\\\]++|\\\\.)*+\"|`[^`]*`";

    private MySqlScript() {
    }

    static List<String> split(String text) {
        Matcher command =
                Pattern.compile("(?im)delimiter[ \\t]+(\\S+).*|(use[ \\t]+[\\w`$-]+)[ \\t]*$|(?:source\\s|\\\\).*")
                        .matcher(text);
        Matcher token = Pattern.compile("(?s)(" + COMMENT + "|[\\s\\uFEFF])|" + QUOTED + "|.").matcher(text);
        var statements = new ArrayList<String>();
        var current = new StringBuilder();
        String delimiter = ";";
        int at = 0;
        while (at < text.length()) {
            if (current.isEmpty() && command.region(at, text.length()).lookingAt()) {
                if (command.group(1) != null) {
                    delimiter = command.group(1);
                } else if (command.group(2) != null) {
                    statements.add(command.group(2));
                } else {
                    throw new UnsupportedFeature("client command", command.group());
                }
                at = command.end();
            } else if (text.startsWith(delimiter, at)) {
                statements.add(current.toString());
                current.setLength(0);
                at += delimiter.length();
            } else if (token.region(at, text.length()).lookingAt()) {
                current.append(token.group(1) != null && current.isEmpty() ? "" : token.group());
                at = token.end();
            }
        }
        statements.add(current.toString());
        return statements.stream().map(String::strip).filter(statement -> !statement.isEmpty()).toList();
    }
}

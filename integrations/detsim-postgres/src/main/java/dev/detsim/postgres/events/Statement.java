package dev.detsim.postgres.events;

import dev.detsim.servers.common.SqlStatement;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A statement in PostgreSQL's protocol. */
final class Statement extends SqlStatement {
    private static final Pattern PARAMETER = Pattern.compile("\\$(\\d{1,5})");

    final int[] resultFormats;

    Statement(String source, List<String> parameters, int[] resultFormats) {
        super(source, PARAMETER.matcher(shortened(source)).replaceAll(parameter -> {
            int index = Integer.parseInt(parameter.group(1)) - 1;
            return Matcher.quoteReplacement(
                    index >= 0 && index < parameters.size() ? parameters.get(index) : parameter.group());
        }));
        this.resultFormats = resultFormats.clone();
    }
}

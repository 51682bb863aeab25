package dev.detsim.core.plan;

import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The names of tests as one value, for {@code detsim.after} and the plan option {@code after}. Kotlin and Groovy allow commas and any white space
 * in a name. Those are written as a semicolon, which the JVM allows in no name, and four hexadecimal digits.
 */
public final class TestList {
    /** What separates names, or would not survive a plan, a command or the trimming of an option. */
    private static final Pattern SPECIAL =
            Pattern.compile("(?U)[,;\\p{Cntrl}\\p{Cs}\\uFEFF\\uFFFE\\uFFFF]|[\\s&&[^ ]]|^ | (?= |\\z)");
    private static final Pattern ESCAPED = Pattern.compile(";(\\p{XDigit}{4})");

    private TestList() {
    }

    /** Returns the names, separated by commas. */
    public static String text(List<String> names) {
        return names.stream()
                .map(name -> SPECIAL.matcher(name)
                        .replaceAll(found -> ";" + HexFormat.of().toHexDigits(found.group().charAt(0))))
                .collect(Collectors.joining(","));
    }

    /** Reads the result of {@link #text}, or a list that a user has typed. */
    public static List<String> parse(String text) {
        return Stream.of(text.split(",", -1)).map(String::strip).filter(name -> !name.isEmpty())
                .map(name -> ESCAPED.matcher(name).replaceAll(
                        found -> Matcher.quoteReplacement(Character.toString(HexFormat.fromHexDigits(found.group(1))))))
                .toList();
    }
}

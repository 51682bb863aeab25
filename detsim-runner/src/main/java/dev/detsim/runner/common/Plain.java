package dev.detsim.runner.common;

import dev.detsim.core.secret.Secrets;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Text of users as reports can have it. Surefire cuts a report at half a surrogate pair, and XML has no place for that, for control
 * characters, or for U+FFFE and U+FFFF.
 */
public final class Plain {
    /** The start of every warning line. */
    public static final String WARNING = "detsim: warning: ";
    private static final Pattern COLOUR = Pattern.compile("\u001b\\[[0-9;]*m");
    private static final Pattern NO_CHARACTER = Pattern.compile("[\\p{Cs}\uFFFE\uFFFF]");
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cntrl}&&[^\n\t]]");
    private static final int MOST_LETTERS = 1000;

    private Plain() {
    }

    /** Text of any length, without secrets, and without the colours that it may have for a terminal. */
    public static String text(String text) {
        var plain = COLOUR.matcher(text.replace("\r\n", "\n")).replaceAll("");
        return escaped(NO_CHARACTER.matcher(Secrets.mask(plain)).replaceAll("\uFFFD"));
    }

    /** A name, which has one line and no colour whatever it says. */
    public static String name(String name) {
        return escaped(name).replace("\n", "\\n").replace("\t", "\\t");
    }

    /** The beginning of a line that may have megabytes. */
    public static String line(String line) {
        return Remedy.shortened(line, MOST_LETTERS, " … and %,d more characters"::formatted);
    }

    /** Returns a line of at most {@code most} characters; a longer one loses its middle. */
    public static String shortened(String line, int most) {
        return shortened(line, most, most / 3);
    }

    /** Returns a line of at most {@code most} characters; a longer one keeps its last {@code end} characters and its beginning. */
    public static String shortened(String whole, int most, int end) {
        String line = Secrets.mask(whole);
        return line.length() <= most ? line
                : line.substring(0, most - end - 3) + " … " + line.substring(line.length() - end);
    }

    /** Returns the first lines, and a line that counts the others. */
    public static List<String> first(List<String> lines, int most) {
        return lines.size() - 1 <= most ? lines : Stream.concat(lines.stream().limit(most),
                Stream.of("… and " + Figures.count(lines.size() - most) + " more")).toList();
    }

    private static String escaped(String text) {
        return CONTROL.matcher(text).replaceAll(
                found -> found.group().equals("\r") ? "\\\\r" : "\\\\u%04x".formatted((int) found.group().charAt(0)));
    }
}

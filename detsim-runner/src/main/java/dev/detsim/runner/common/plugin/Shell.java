package dev.detsim.runner.common.plugin;

import java.util.regex.Pattern;

/** Words of a command that POSIX shells, fish and PowerShell read alike, and cmd if there is nothing in them but what double quotes protect. */
public final class Shell {
    /** PowerShell takes a dot for the end of an option, and a comma for a list. A leading {@code #} starts a comment. */
    private static final Pattern PLAIN = Pattern.compile("(?!#)[\\w/:=#+-]+|[\\w./:][\\w./:=#+-]*");
    /** What means something between double quotes, in one of them or another. */
    private static final Pattern SPECIAL = Pattern.compile("[\"$`\\\\!%\\p{Cntrl}\u201c-\u201e]");
    private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");
    private static final Pattern TO_ESCAPE = Pattern.compile("[\\p{Cntrl}'\"\\\\!]");

    private Shell() {
    }

    /** The word, with quotes if it needs them. */
    public static String word(String text) {
        if (CONTROL.matcher(text).find()) {
            return printed(text);
        }
        if (PLAIN.matcher(text).matches()) {
            return text;
        }
        return SPECIAL.matcher(text).find() ? "'" + text.replace("'", "'\\''") + "'" : "\"" + text + "\"";
    }

    /**
     * Returns a word on one line for POSIX shells, because build tools indent or prefix each line of a report. Command substitution drops
     * final newlines, so these are taken from the shell's default separators: a space, a tab and a newline.
     */
    private static String printed(String text) {
        var start = text.replaceFirst("\n+\\z", "");
        var escaped = TO_ESCAPE.matcher(start).replaceAll(
                found -> found.group().equals("\n") ? "\\\\n" : "\\\\0%03o".formatted((int) found.group().charAt(0)));
        return "\"$(printf %b '" + escaped + "')" + "${IFS#??}".repeat(text.length() - start.length()) + "\"";
    }
}

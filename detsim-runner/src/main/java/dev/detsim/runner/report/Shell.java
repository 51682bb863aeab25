package dev.detsim.runner.report;

import java.util.regex.Pattern;

/** Words of a command that POSIX shells, fish and PowerShell read alike, and cmd if there is nothing in them but what double quotes protect. */
final class Shell {
    /** PowerShell takes a dot for the end of an option, and a comma for a list. */
    private static final Pattern PLAIN = Pattern.compile("[\\w/:=#+-]+|[\\w./:][\\w./:=#+-]*");
    /** What means something between double quotes, in one of them or another. */
    private static final Pattern SPECIAL = Pattern.compile("[\"$`\\\\!%\\p{Cntrl}\u201c-\u201e]");

    private Shell() {
    }

    /** The word, with quotes if it needs them. */
    static String word(String text) {
        if (PLAIN.matcher(text).matches()) {
            return text;
        }
        return SPECIAL.matcher(text).find() ? "'" + text.replace("'", "'\\''") + "'" : "\"" + text + "\"";
    }
}

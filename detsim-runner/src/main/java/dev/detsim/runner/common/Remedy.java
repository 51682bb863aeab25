package dev.detsim.runner.common;

import java.util.function.IntFunction;
import java.util.regex.Pattern;

/** Shortens messages without losing their remedy, which follows the description of the problem. */
public final class Remedy {
    /** Maximum number of characters in the last sentences that are kept. */
    private static final int LONGEST = 600;
    private static final Pattern SENTENCE = Pattern.compile("(?<=[.!?] )\\p{Lu}|(?<=; )\\p{L}+ ");

    private Remedy() {
    }

    /** Returns the first {@code most} characters of a line, followed by its last sentences. An ellipsis stands for the rest. */
    public static String shortened(String line, int most) {
        return shortened(line, most, omitted -> " …");
    }

    /** Does the same, with a text for the number of omitted characters in place of the ellipsis. */
    public static String shortened(String line, int most, IntFunction<String> omission) {
        if (line.length() <= most) {
            return line;
        }
        var sentence = SENTENCE.matcher(line);
        int start = sentence.find(Math.max(0, line.length() - LONGEST)) ? sentence.start() : line.length();
        return start <= most ? line
                : line.substring(0, most) + omission.apply(start - most)
                        + (start == line.length() ? "" : " " + line.substring(start));
    }
}

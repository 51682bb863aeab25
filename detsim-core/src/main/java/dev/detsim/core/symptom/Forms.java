package dev.detsim.core.symptom;

/** Reduces a message to the words that do not change between its occurrences. It runs for each warning, so it uses no regular expression. */
public final class Forms {
    /** Maximum number of words in a form. The end of a long message mostly lists state. */
    private static final int MOST_WORDS = 16;
    /** Maximum number of characters that are read. */
    private static final int MOST_CHARACTERS = 400;

    private Forms() {
    }

    /** Returns the first words of a message's first line, without those that have a digit or a slash. */
    public static String of(String message) {
        var form = new StringBuilder();
        int end = Math.min(message.length(), MOST_CHARACTERS);
        int words = 0;
        for (int at = 0; at < end && words < MOST_WORDS && (message.charAt(at) != '\n' || words == 0); at++) {
            int start = at;
            boolean isValue = false;
            boolean hasLetter = false;
            for (; at < end; at++) {
                char next = message.charAt(at);
                if ((next >= 'a' && next <= 'z') || (next >= 'A' && Character.isLetter(next))) {
                    hasLetter = true;
                } else if (next == '/' || Character.isDigit(next)) {
                    isValue = true;
                } else if (next == ' ' || "._-$@".indexOf(next) < 0) {
                    break;
                }
            }
            if (hasLetter && !isValue) {
                form.append(words++ == 0 ? "" : " ").append(message, start, at);
            }
            at -= at > start ? 1 : 0;
        }
        return form.toString();
    }
}

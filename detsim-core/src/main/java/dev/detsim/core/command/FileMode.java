package dev.detsim.core.command;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The mode operand of {@code chmod}: an octal number, or clauses such as {@code u+x,go-w}. */
final class FileMode {
    private static final Pattern OCTAL = Pattern.compile("0?[0-7]{1,4}");
    private static final Pattern SYMBOLIC = Pattern.compile("[ugoa]*+[-+=][rwxX]*+(,[ugoa]*+[-+=][rwxX]*+)*+");
    private static final int PERMISSIONS = 07777;
    private static final int EVERYBODY = 0777;
    private static final int EXECUTE = 0111;
    /** A clause that names no user leaves the bits of the file mode creation mask unset. */
    private static final int UMASK = 022;

    private final String text;

    private FileMode(String text) {
        this.text = text;
    }

    /** Returns the mode, or empty if it is malformed or needs more than the letters r, w, x and X. */
    static Optional<FileMode> parse(String text) {
        return OCTAL.matcher(text).matches() || SYMBOLIC.matcher(text).matches() ? Optional.of(new FileMode(text))
                : Optional.empty();
    }

    /** Returns the permission bits that a file with this mode gets. */
    int applyTo(int mode, boolean isDirectory) {
        if (OCTAL.matcher(text).matches()) {
            return Integer.parseInt(text, 8);
        }
        int result = mode & PERMISSIONS;
        for (String clause : text.split(",", -1)) {
            result = apply(clause, result, isDirectory);
        }
        return result;
    }

    private static int apply(String clause, int mode, boolean isDirectory) {
        List<String> parts = List.of(clause.splitWithDelimiters("[-+=]", -1));
        String users = parts.getFirst();
        String letters = parts.getLast();
        int named = users.isEmpty() ? EVERYBODY
                : bits(users, 'u', 0700) | bits(users, 'g', 070) | bits(users, 'o', 07) | bits(users, 'a', EVERYBODY);
        int wanted = bits(letters, 'r', 0444) | bits(letters, 'w', 0222) | bits(letters, 'x', EXECUTE)
                | bits(letters, 'X', isDirectory || (mode & EXECUTE) != 0 ? EXECUTE : 0);
        int change = wanted & named & (users.isEmpty() ? ~UMASK : EVERYBODY);
        return switch (parts.get(1)) {
            case "+" -> mode | change;
            case "-" -> mode & ~change;
            default -> (mode & ~named) | change;
        };
    }

    private static int bits(String letters, char letter, int bits) {
        return letters.indexOf(letter) >= 0 ? bits : 0;
    }
}

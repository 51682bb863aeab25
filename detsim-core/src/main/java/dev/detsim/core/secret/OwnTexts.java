package dev.detsim.core.secret;

import java.io.File;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Finds the parts of an output that are not the program's data: texts that detsim has composed from names, and paths that exist on this
 * machine. A secret can equal a word in them, but masking that word would only break a command or a path. A program can also name a file
 * after a secret, so a path shows only a secret that can be in it by coincidence.
 */
final class OwnTexts {
    /** Maximum number of composed texts. The oldest one has long been printed when it is dropped. */
    private static final int MOST_TEXTS = 1024;
    /** Maximum number of characters of a file's name. */
    private static final int LONGEST_NAME = 255;
    /** Maximum number of characters of a path before a secret. */
    private static final int LONGEST_PATH = 1024;

    /** The properties with directories that the program has not named. */
    private static final List<String> DIRECTORIES = List.of("user.dir", "user.home", "java.home", "java.io.tmpdir");

    private final List<String> composed = new CopyOnWriteArrayList<>();

    void add(String text) {
        composed.add(text);
        if (composed.size() > MOST_TEXTS) {
            composed.remove(0);
        }
    }

    void clear() {
        composed.clear();
    }

    /** Unmarks the characters that belong to a composed text or to an existing path. */
    void reveal(String text, BitSet hidden) {
        if (hidden.isEmpty()) {
            return;
        }
        for (String own : composed) {
            for (int at = text.indexOf(own); at >= 0; at = text.indexOf(own, at + 1)) {
                hidden.clear(at, at + own.length());
            }
        }
        int from = hidden.nextSetBit(0);
        while (from >= 0) {
            int to = hidden.nextClearBit(from);
            if (mayBeCoincidence(text.substring(from, to))
                    && (isInAbsolutePath(text, from, to) || isInRelativePath(text, from, to))) {
                hidden.clear(from, to);
            }
            from = hidden.nextSetBit(to);
        }
    }

    private boolean mayBeCoincidence(String secret) {
        return ValueShape.isLikeName(secret) || composed.stream().anyMatch(own -> own.contains(secret))
                || DIRECTORIES.stream().anyMatch(name -> System.getProperty(name, "").contains(secret));
    }

    /** A path may contain spaces, so each root in the line may be its beginning. The path need exist only up to the name with the secret. */
    private static boolean isInAbsolutePath(String text, int from, int to) {
        int name = -1;
        for (int at = from - 1; at >= Math.max(0, from - LONGEST_PATH) && text.charAt(at) != '\n'; at--) {
            if (isSeparator(text.charAt(at))) {
                name = name < 0 ? at + 1 : name;
                int root = at >= 2 && File.separatorChar == '\\' && text.charAt(at - 1) == ':' ? at - 2 : at;
                if ((root == 0 || !Character.isLetterOrDigit(text.charAt(root - 1))) && isLocal(text, root)
                        && new File(text.substring(root, name)).isDirectory() && endsAtFile(text, root, name, to)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Windows would ask the network about a name that begins with two separators, as the rest of a URL does. */
    private static boolean isLocal(String text, int root) {
        return !isSeparator(text.charAt(root)) || !isSeparator(text.charAt(root + 1));
    }

    private static boolean endsAtFile(String text, int root, int name, int to) {
        for (int end = to; end <= Math.min(text.length(), name + LONGEST_NAME); end++) {
            char next = end < text.length() ? text.charAt(end) : '\n';
            if (!Character.isLetterOrDigit(next) && new File(text.substring(root, end)).exists()) {
                return true;
            } else if (next == '\n' || isSeparator(next)) {
                break;
            }
        }
        return false;
    }

    /** A single word is no path, even if the working directory has such a file. */
    private static boolean isInRelativePath(String text, int from, int to) {
        int start = from;
        int end = to;
        while (start > Math.max(0, from - LONGEST_PATH) && isOfPath(text.charAt(start - 1))) {
            start--;
        }
        while (end < Math.min(text.length(), to + LONGEST_PATH) && isOfPath(text.charAt(end))) {
            end++;
        }
        String path = text.substring(start, end);
        return path.indexOf('/') > 0 && new File(path).exists();
    }

    private static boolean isOfPath(char letter) {
        return Character.isLetterOrDigit(letter) || "/._-".indexOf(letter) >= 0;
    }

    private static boolean isSeparator(char letter) {
        return letter == '/' || letter == File.separatorChar;
    }
}

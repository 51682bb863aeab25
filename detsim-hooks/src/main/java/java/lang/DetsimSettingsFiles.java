package java.lang;

/**
 * The real settings files that this JVM has opened, and whose secrets the core has not yet learned. Only their names are noted, so a build
 * that prints nothing never reads them again.
 */
public final class DetsimSettingsFiles {
    /** Separates the path of an archive from the name of its entry. No path contains it. */
    public static final String IN_ARCHIVE = "\0";
    /** Maximum number of bytes of a file that are examined. */
    public static final int MOST_BYTES = 1 << 20;

    /** Maximum number of waiting files. A JVM that simulates nothing never takes any. */
    private static final int MOST_FILES = 4096;
    private static final String[] ENDINGS =
            {".props", ".yml", ".yaml", ".conf", ".cfg", ".config", ".ini", ".toml", "/env"};
    private static final String[] PARTS = {".properties", ".env", "secret", "credential"};
    private static final String[] CODE = {".class", ".jar", ".java"};
    private static final String[] NONE = {};

    private static volatile String[] waiting = NONE;

    private DetsimSettingsFiles() {
    }

    /** Returns whether the name of a file says that it holds settings. */
    public static boolean isSettingsFile(String path) {
        if (endsWithAny(path, CODE)) {
            return false;
        }
        int name = Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1;
        for (String part : PARTS) {
            for (int at = name; at + part.length() <= path.length(); at++) {
                if (path.regionMatches(true, at, part, 0, part.length())) {
                    return true;
                }
            }
        }
        return endsWithAny(path, ENDINGS);
    }

    private static boolean endsWithAny(String path, String[] endings) {
        for (String ending : endings) {
            if (path.regionMatches(true, path.length() - ending.length(), ending, 0, ending.length())) {
                return true;
            }
        }
        return false;
    }

    /** Notes a real file, or an entry of an archive. */
    static void add(String file) {
        DetsimMode.enterReal();
        try {
            append(file);
        } finally {
            DetsimMode.exitReal();
        }
    }

    private static synchronized void append(String file) {
        String[] old = waiting;
        for (String known : old) {
            if (known.equals(file)) {
                return;
            }
        }
        int kept = Math.min(old.length, MOST_FILES - 1);
        String[] more = new String[kept + 1];
        System.arraycopy(old, 0, more, 0, kept);
        more[kept] = file;
        waiting = more;
    }

    /** Returns the files that wait. They stay listed until {@link #remove}, so that no other thread prints their secrets meanwhile. */
    public static String[] waiting() {
        return waiting;
    }

    /** Removes the result of {@link #waiting}, unless a further file was opened since. Call it in real mode. */
    public static synchronized void remove(String[] learned) {
        if (waiting == learned) {
            waiting = NONE;
        }
    }
}

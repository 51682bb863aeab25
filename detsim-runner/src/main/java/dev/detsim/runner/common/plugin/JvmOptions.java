package dev.detsim.runner.common.plugin;

import java.util.regex.Pattern;

/** The options of older JVMs that keep the JVM of a simulation from starting. */
public final class JvmOptions {
    /** Makes a JVM ignore the {@code -XX} options that it no longer has. */
    public static final String IGNORE_UNKNOWN = "-XX:+IgnoreUnrecognizedVMOptions";

    private static final Pattern REJECTED = Pattern.compile("(?s)-Djava\\.security\\.manager(=(?!disallow$).*)?"
            + "|-Djava\\.(ext|endorsed)\\.dirs=.*|-Xbootclasspath(/p)?:.*");

    private JvmOptions() {
    }

    /** Returns whether an option has to be removed, even with {@link #IGNORE_UNKNOWN}. */
    public static boolean isRejected(String option) {
        return REJECTED.matcher(option).matches();
    }
}

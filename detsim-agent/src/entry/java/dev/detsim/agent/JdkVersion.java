package dev.detsim.agent;

/**
 * The JDKs that detsim runs on. Virtual threads unmount on monitors since JDK 24 (JEP 491), and 25 is the first long-term release that
 * has it. A newer one has other private members and another HotSpot, so each is looked at before it is let in.
 */
public final class JdkVersion {
    /** In the notation of Maven, for a toolchain: {@code [25,28)}. */
    public static final String RANGE = JdkRange.TEXT;
    private static final int FIRST = Integer.parseInt(RANGE.substring(1, RANGE.indexOf(',')));
    private static final int LAST = Integer.parseInt(RANGE.substring(RANGE.indexOf(',') + 1, RANGE.length() - 1)) - 1;

    private JdkVersion() {
    }

    /**
     * Refuses a JVM of another version.
     *
     * @throws AgentException that says what is needed and what this is
     */
    public static void check(int feature) {
        if (!supports(feature)) {
            throw new AgentException("detsim needs " + supported() + ", this is JDK [" + feature + "] in ["
                    + System.getProperty("java.home") + "]. Run the tests with JDK " + FIRST
                    + " (JAVA_HOME, or the toolchain of the build); the code under test may be compiled for an older"
                    + " release.");
        }
    }

    /** Whether a JVM is newer than all that detsim was made for. */
    static boolean isNewer(int feature) {
        return feature > LAST;
    }

    /** Returns whether simulations can run on this feature release. */
    public static boolean supports(int feature) {
        return feature >= FIRST && feature <= LAST;
    }

    /** Returns the supported versions for a message, such as {@code JDK 25 to 27}. */
    public static String supported() {
        return FIRST == LAST ? "JDK " + FIRST : "JDK " + FIRST + " to " + LAST;
    }
}

package dev.detsim.core.trace;

/** The counters of the calls with which a test asks for a network fault. A call's name is like {@code hold at VoteTest.java:31}. */
public final class ScriptedCounters {
    /** Prefix of a call's name; counts the calls. */
    public static final String CALLS = "scripted fault: ";
    /** Prefix of a call's name; positive if its fault has met traffic. */
    public static final String MET = "scripted fault met traffic: ";
    static final String FUTILE = "scripted fault is futile: ";

    private ScriptedCounters() {
    }

    /** Returns the prefix of a reason why a call's fault can have no effect. The counter has the number of calls to which it applies. */
    public static String futile(String call) {
        return FUTILE + call + ": ";
    }
}

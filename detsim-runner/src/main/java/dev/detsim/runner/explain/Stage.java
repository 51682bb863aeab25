package dev.detsim.runner.explain;

import java.util.Locale;

/** The stages of an explanation. Reports show the names of the constants in lower case. */
public enum Stage {
    /** Shrinks the input of a property. */
    INPUT,
    /** Runs the failure again with its events recorded. */
    REPLAY,
    /** Runs further seeds, if too few have passed to tell which symptoms are rare. */
    COMPARISON,
    /** Finds what the failure depends on. */
    CLASSIFICATION,
    /** Finds the minimal trigger. */
    SHRINKING,
    /** Finds the decisive moments of that trigger. */
    CAUSE,
    /** Finds the racing accesses by which plain tests share a report. */
    GROUPING,
    /** Records reads and writes, and writes the trace viewer's page. */
    DETAILS;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}

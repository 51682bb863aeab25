package dev.detsim.runner.finding;

import java.util.List;
import java.util.Locale;

/**
 * One bug, and the runs that have shown it.
 *
 * @param sightings each failing run of a failure, or the first run of a notice. A data race that fails no test has only its seed
 * @param runs      the number of runs that have shown it
 */
public record Finding(Bug bug, Level level, List<Sighting> sightings, long runs) {
    /** The effect of a finding, the worst first. The JSON report has the text of each constant. */
    public enum Level {
        /** It fails its test. */
        FAILURE,
        /** It is only reported. */
        NOTICE;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** A run, whose plan repeats the bug, and the ID of the test in which the bug has appeared. */
    public record Sighting(Occurrence run, String test) {
    }

    /** Returns the first run with the bug. */
    public Occurrence first() {
        return sightings.getFirst().run();
    }

    /** Returns whether it fails a test. */
    public boolean isFailure() {
        return level == Level.FAILURE;
    }
}

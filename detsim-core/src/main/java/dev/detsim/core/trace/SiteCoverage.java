package dev.detsim.core.trace;

import java.util.List;

/**
 * How a run has searched for concurrency bugs.
 *
 * @param strategy the name of its strategy, or an empty text if that is unknown
 * @param reached  the scheduling points in the program's code that a thread has passed, if the strategy searches by site
 * @param delayed  the points at which a thread was delayed
 */
public record SiteCoverage(String strategy, List<Integer> reached, List<Integer> delayed) {
    /** The coverage of a run about which nothing is known. */
    public static final SiteCoverage NONE = new SiteCoverage("", List.of(), List.of());
}

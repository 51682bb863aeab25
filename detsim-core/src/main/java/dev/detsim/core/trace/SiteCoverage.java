package dev.detsim.core.trace;

import java.util.List;

/**
 * The scheduling points in the program's code that a run has searched by site.
 *
 * @param reached the points that a thread has passed
 * @param delayed the points at which a thread was delayed
 */
public record SiteCoverage(List<Integer> reached, List<Integer> delayed) {
    /** The coverage of a run that did not search by site. */
    public static final SiteCoverage NONE = new SiteCoverage(List.of(), List.of());
}

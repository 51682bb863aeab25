package dev.detsim.core.trace;

import java.util.List;
import java.util.Optional;

/**
 * How a run has searched for concurrency bugs.
 *
 * @param reached  the scheduling points in the program's code that a thread has passed, if the strategy searches by site
 * @param delayed  the points at which a thread was delayed
 * @param strategy the name of its strategy, or an empty text if that is unknown
 * @param visits   all sites that the run has reached, by name; empty unless {@link RecordingPlan#positions} asks for them
 */
public record SiteCoverage(List<Integer> reached, List<Integer> delayed, String strategy, List<Visits> visits) {
    /** The coverage of a run about which nothing is known. */
    public static final SiteCoverage NONE = new SiteCoverage(List.of(), List.of(), "");

    /**
     * The number of times that a node has reached a site.
     *
     * @param after the last instruction before a point inside the JDK; empty if the site is an instruction
     */
    public record Visits(String node, Site site, Optional<Site> after, int count) {
        /** Returns the {@linkplain Site#methodName name} of the method that these visits belong to; empty if there is none. */
        public String methodName() {
            return after.orElse(site).methodName();
        }
    }

    /** Creates a coverage without visits. */
    public SiteCoverage(List<Integer> reached, List<Integer> delayed, String strategy) {
        this(reached, delayed, strategy, List.of());
    }

    /** Returns a copy with these visits. */
    public SiteCoverage with(List<Visits> counted) {
        return new SiteCoverage(reached, delayed, strategy, counted);
    }
}

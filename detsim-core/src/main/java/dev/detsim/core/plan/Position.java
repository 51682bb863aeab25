package dev.detsim.core.plan;

import dev.detsim.core.trace.Site;
import java.util.Optional;

/**
 * A moment in a run, named by the code that a node executes. Removing one injected delay usually leaves the positions of the others intact.
 *
 * <p>An {@code after} clause skips the points before {@code unlock}, {@code wait}, {@code notify}, {@code sleep} and
 * {@code join}, and those of a completion. Shrinking removes the clause of a site outside the JDK, unless threads
 * often reach that site from elsewhere.
 *
 * @param after if present, a visit counts only if this was the thread's previous instruction with a scheduling point. A rare caller of a
 *              busy method thus has visit numbers of its own
 * @param visit which of the node's visits it is, from 1; or {@link #EVERY}
 */
public record Position(String node, Site site, Optional<Site> after, int visit) implements Anchor {
    /** The number that stands for all visits. */
    public static final int EVERY = 0;
    /** The largest visit that a plan can name. */
    public static final int LAST = 999_999_999;

    /** Returns another visit to the same site. */
    public Position atVisit(int number) {
        return new Position(node, site, after, number);
    }

    static String words(int visit) {
        return visit == EVERY ? "every visit" : "visit " + visit;
    }

    @Override
    public String toString() {
        return node + " at " + site + after.map(previous -> " after " + previous).orElse("") + " " + words(visit);
    }
}

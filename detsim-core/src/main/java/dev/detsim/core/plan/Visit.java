package dev.detsim.core.plan;

import java.util.HexFormat;

/**
 * A moment in a run, named by the code that a node executes. Removing one injected delay usually leaves the visits of the others intact.
 *
 * @param site   identifies a scheduling point together with the point that the same thread passed before it. A point in a method that
 *               is called all the time thus has a separate site for a rare caller
 * @param number which of the node's visits to that site it is, from 1; or {@link #EVERY}
 */
public record Visit(int site, int number) {
    /** The number that stands for all visits. */
    public static final int EVERY = 0;

    /** Returns all visits to the same site. */
    public Visit every() {
        return new Visit(site, EVERY);
    }

    /** Returns whether this names the visit with the given number. */
    public boolean includes(int visit) {
        return number == EVERY || number == visit;
    }

    /** Returns its form in plans. */
    @Override
    public String toString() {
        return "at site " + HexFormat.of().toHexDigits(site) + (number == EVERY ? " every visit" : " visit " + number);
    }
}

package dev.detsim.core.schedule;

import dev.detsim.core.plan.Delay;
import dev.detsim.core.trace.Point;
import dev.detsim.core.trace.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;

/** Follows the position of one thread, and finds the delays that the plan lists there. A run that neither reads nor writes delays has none. */
public final class PositionTracker {
    private static final int[] KINDS = Stream.of(Point.values()).map(Site::of).mapToInt(Site::id).toArray();
    private static final int COLLECTION = Site.COLLECTION.id();

    private final NodeVisits node;
    private final IntUnaryOperator formerIds;
    private final List<Delay> due = new ArrayList<>();
    /** The last instruction, and the number that it has in older plans. */
    private int instruction = Site.NOTHING.id();
    private int formerInstruction;
    // The current visit. Other threads may visit the same site while this one is delayed, so the numbers are kept here.
    private int site;
    private int previous;
    private int inContext;
    private int total;

    /** Creates the tracker of a new thread. {@code formerIds} maps the id of an instruction to its number in older plans. */
    public PositionTracker(NodeVisits node, IntUnaryOperator formerIds) {
        this.node = node;
        this.formerIds = formerIds;
    }

    /** Counts a visit to the point before an instruction, and returns whether the plan lists a delay for it. */
    public boolean atAccess(int id) {
        visit(id & ~1);
        instruction = site == COLLECTION ? previous : site; // that point is inside the JDK, so it is no instruction
        if (node.hasSiteNumbers()) {
            int former = formerIds.applyAsInt(site);
            visitNumbered(former);
            formerInstruction = former;
        }
        return isDue();
    }

    /** Like {@link #atAccess}, for a point that does not become the thread's last instruction. */
    public boolean atSecondaryPoint(int id) {
        visit(id & ~1);
        return isDue();
    }

    /** Counts a visit to a point inside the JDK. */
    @SuppressWarnings("EnumOrdinal") // Older plans depend on the ordinal, and Point says that its order is fixed.
    public void at(Point kind) {
        visit(KINDS[kind.ordinal()]);
        if (node.hasSiteNumbers()) {
            visitNumbered(kind.ordinal());
        }
    }

    private void visit(int id) {
        site = id;
        previous = instruction;
        due.clear();
        if (node.counts(NodeVisits.ANY, site)) {
            inContext = node.count(previous, site);
            total = node.count(NodeVisits.ANY, site);
            node.addListed(NodeVisits.ANY, site, previous, inContext, total, due);
        }
    }

    /** Computes the site number of older plans, so the formula must not change. */
    private void visitNumbered(int formerId) {
        int mixed = (formerInstruction * 31 + formerId) * 0x9E3779B1;
        int number = mixed ^ mixed >>> 15;
        if (node.counts(NodeVisits.NUMBERED, number)) {
            int visit = node.count(NodeVisits.NUMBERED, number);
            node.addListed(NodeVisits.NUMBERED, number, NodeVisits.ANY, visit, visit, due);
        }
    }

    /** Forgets the last instruction, so that the positions of an episode do not depend on how the previous episode ended. */
    public void startEpisode() {
        instruction = Site.NOTHING.id();
        formerInstruction = 0;
    }

    /** Returns whether the plan lists a delay for the current visit. */
    public boolean isDue() {
        return !due.isEmpty();
    }

    /** Returns the delays that the plan lists for the current visit. */
    public List<Delay> due() {
        return List.copyOf(due);
    }

    /** Returns the current visit. Its numbers are valid if the node counts its site. */
    public NodeVisits.Visit current() {
        return new NodeVisits.Visit(node.node, site, previous, inContext, total);
    }
}

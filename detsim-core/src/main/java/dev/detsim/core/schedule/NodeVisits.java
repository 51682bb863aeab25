package dev.detsim.core.schedule;

import dev.detsim.core.plan.Delay;
import dev.detsim.core.plan.Hint;
import dev.detsim.core.plan.Position;
import dev.detsim.core.trace.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Counts the visits of one node to each site over a whole run, and knows the delays that the plan lists for them. Sites are given by their
 * {@linkplain Site#id ids}. Each visit has two numbers: one among all visits to its site, and one among those with the same previous instruction.
 */
public final class NodeVisits {
    /** Takes the place of the previous instruction in the key for all visits to a site. Ids are even. */
    static final int ANY = 1;
    /** Takes that place in the key of a {@link Hint.SiteNumber}. */
    static final int NUMBERED = 3;

    final String node;
    private final boolean countsAll;
    private final CountTable counts = new CountTable();
    /** For each key of all visits to a listed site, its place in {@link #listed}, from 1. */
    private final CountTable places = new CountTable();
    private final List<List<Listed>> listed = new ArrayList<>();
    private boolean hasSiteNumbers;

    private record Listed(Delay delay, int previous, int visit) {
    }

    /**
     * A visit, or the latest of several.
     *
     * @param inContext its number among the visits with the same previous instruction
     * @param total     its number among all visits to the site
     */
    public record Visit(String node, int site, int previous, int inContext, int total) {
    }

    /** Creates the counts of a node. Unless {@code countsAll} is set, only the sites of listed delays are counted. */
    public NodeVisits(String node, boolean countsAll) {
        this.node = node;
        this.countsAll = countsAll;
    }

    /** Lists a delay at a position of this node. */
    public void list(Delay delay, Position at) {
        list(key(ANY, at.site().id()), new Listed(delay, at.after().map(Site::id).orElse(ANY), at.visit()));
    }

    /** Lists a delay at a site of this node that an older plan gives by its number. */
    public void list(Delay delay, Hint.SiteNumber at) {
        hasSiteNumbers = true;
        list(key(NUMBERED, at.site()), new Listed(delay, ANY, at.visit()));
    }

    private void list(long key, Listed delay) {
        if (places.get(key) == 0) {
            listed.add(new ArrayList<>());
            places.put(key, listed.size());
        }
        listed.get(places.get(key) - 1).add(delay);
    }

    boolean hasSiteNumbers() {
        return hasSiteNumbers;
    }

    /** Returns whether the visits to a site are counted. {@code kind} is {@link #ANY} or {@link #NUMBERED}. */
    boolean counts(int kind, int site) {
        return (countsAll && kind == ANY) || places.get(key(kind, site)) != 0;
    }

    /** Counts a visit, and returns its number. */
    int count(int previous, int site) {
        long key = key(previous, site);
        int number = Math.min(counts.get(key) + 1, Position.LAST);
        counts.put(key, number);
        return number;
    }

    /** Adds the delays that are listed for a visit to {@code due}, in the order of the plan. */
    void addListed(int kind, int site, int previous, int inContext, int total, List<Delay> due) {
        int place = places.get(key(kind, site));
        if (place == 0) {
            return;
        }
        for (Listed each : listed.get(place - 1)) {
            if ((each.previous == ANY || each.previous == previous)
                    && (each.visit == Position.EVERY || each.visit == (each.previous == ANY ? total : inContext))) {
                due.add(each.delay);
            }
        }
    }

    /** Returns the latest visit to a site after an instruction, with the total of the site so far. */
    public Visit latest(int site, int previous) {
        return new Visit(node, site, previous, counts.get(key(previous, site)), counts.get(key(ANY, site)));
    }

    /** Returns {@link #latest} for each pair of a site and a previous instruction. */
    public Stream<Visit> all() {
        return counts.keys().filter(key -> (key >>> Integer.SIZE & 1) == 0)
                .mapToObj(key -> latest((int) key, (int) (key >>> Integer.SIZE)));
    }

    private static long key(int previous, int site) {
        return (long) previous << Integer.SIZE | Integer.toUnsignedLong(site);
    }
}

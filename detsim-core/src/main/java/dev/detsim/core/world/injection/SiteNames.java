package dev.detsim.core.world.injection;

import dev.detsim.core.schedule.CountTable;
import dev.detsim.core.trace.Point;
import dev.detsim.core.trace.Site;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ObjIntConsumer;
import java.util.stream.Stream;

/** Looks up sites by their ids, in the tables that the agent keeps for the loaded classes. Nothing is decoded until a run asks for it. */
final class SiteNames {
    /** The number of {@link Site#COLLECTION} in older plans. */
    private static final int FORMER_COLLECTION = 2;

    private final Set<Integer> wanted = new TreeSet<>();
    private final Map<Integer, Site> found = new TreeMap<>();
    private final CountTable formerIds = new CountTable();
    /** The tables that {@link #formerIds} covers; never iterated. */
    private final Set<String> decoded = Collections.newSetFromMap(new IdentityHashMap<>());

    /** Announces a call of {@link #get}, so that one pass over the tables finds all names. */
    void want(int id) {
        if (!found.containsKey(id)) {
            wanted.add(id);
        }
    }

    /** Returns the site with this id. Must not be called on a simulated thread. */
    Site get(int id) {
        want(id);
        if (wanted.contains(id)) {
            Stream.concat(Stream.of(Site.NOTHING, Site.COLLECTION, Site.COMPLETION),
                    Stream.of(Point.values()).map(Site::of))
                    .forEach(this::keepIfWanted);
            DetsimClasses.siteNames.stream().takeWhile(_ -> !wanted.isEmpty())
                    .forEach(table -> decode(table, (site, _) -> keepIfWanted(site)));
            wanted.clear();
        }
        return found.computeIfAbsent(id, Site::unnamed);
    }

    private void keepIfWanted(Site site) {
        int id = site.id();
        if (wanted.remove(id)) {
            found.put(id, site);
        }
    }

    /** Returns the number that an instruction has in older plans. */
    int formerId(int id) {
        if (formerIds.get(id) == 0) {
            DetsimMode.enterReal();
            try {
                // The id itself stands in if no table has the instruction, so that the search is not repeated.
                formerIds.put(id, id == Site.COLLECTION.id() ? FORMER_COLLECTION : id | 1);
                DetsimClasses.siteNames.stream().filter(decoded::add)
                        .forEach(table -> decode(table, (site, former) -> formerIds.put(site.id(), former)));
            } finally {
                DetsimMode.exitReal();
            }
        }
        return formerIds.get(id);
    }

    /** Passes each site of a class and its former number to {@code action}. The agent's {@code ClassSites.table} describes the layout. */
    private static void decode(String table, ObjIntConsumer<Site> action) {
        String[] lines = table.split("\n", -1);
        for (int line = 1; line < lines.length; line++) {
            String[] fields = lines[line].split("\t", -1);
            String method = lines[0] + '.' + fields[0];
            for (int field = 1; field < fields.length; field += 2) {
                String operation = fields[field];
                int mark = operation.lastIndexOf(" #");
                action.accept(
                        new Site(operation.substring(0, mark), Integer.parseInt(operation.substring(mark + 2)), method),
                        Integer.parseInt(fields[field + 1], Character.MAX_RADIX));
            }
        }
    }
}
